import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitepress'

const repository = fileURLToPath(new URL('../../..', import.meta.url))

/** The path of a page on the site. */
function rewrite(file) {
  const names = { 'README.md': 'index.md', 'README.zh.md': 'zh.md', 'src/docs/README.md': 'docs.md' }
  return names[file] ?? file.replace(/^src\/docs\//, '')
}

/** Each Markdown file of the repository is a page, except in hidden folders such as .ci. */
function isPage(file) {
  return file.endsWith('.md') && !file.startsWith('.')
}

/** Headings get the same anchors as on git hosts. */
function slugify(heading) {
  return heading.trim().toLowerCase().replace(/[^\p{L}\p{M}\p{N}_\- ]/gu, '').replaceAll(' ', '-')
}

/** The groups and pages of the sidebar are those of the page src/docs/README.md, in its order. Links to sections are left out. */
function sidebar() {
  const index = readFileSync(join(repository, 'src/docs/README.md'), 'utf8')
  return index.split(/^## /m).slice(1).map((section) => ({
    text: section.match(/^[^:\n]*/)[0],
    items: [...section.matchAll(/\[([^\]]+)\]\(([^)#]+)\.md\)/g)].map(([, text, page]) => ({ text, link: `/${page}` })),
  })).filter(({ items }) => items.length > 0)
}

/** ./mvnw -Pdocs writes the Javadoc of each library here. */
const publicDir = join(repository, 'src/docs/target/public')

function javadoc() {
  const folder = join(publicDir, 'javadoc')
  const libraries = existsSync(folder) ? readdirSync(folder) : []
  return libraries.map((library) => ({ text: library, link: `/javadoc/${library}/apidocs/index.html`, target: '_self' }))
}

/**
 * Relative links lead from file to file in the repository. Here they lead from page to page. A link to a file that is
 * no page, such as the source of a sample, becomes text.
 */
function pages(markdown) {
  // Indented code looks as fenced code does.
  markdown.renderer.rules.code_block = (...code) => markdown.renderer.rules.fence(...code)
  markdown.core.ruler.push('links', ({ tokens, env }) => {
    const folder = dirname(env.realPath ?? env.path)
    for (const { children } of tokens.filter((token) => token.type === 'inline')) {
      let text = false
      for (const token of children) {
        if (token.type === 'link_open') {
          const [path, anchor] = token.attrGet('href').split('#')
          text = false
          if (path && !/^[a-z]+:/.test(path)) {
            const page = rewrite(relative(repository, join(folder, path)))
            text = !isPage(page)
            token.attrs = text ? [] : [['href', `/${page}${anchor ? `#${anchor}` : ''}`]]
          }
        }
        if (text && token.type.startsWith('link_')) {
          token.type = token.type.replace('link', 'text')
          token.tag = 'span'
        }
      }
    }
  })
}

/** Pages above src/docs find no node_modules: what they import is resolved from here. */
const imports = {
  name: 'imports-of-pages',
  enforce: 'pre',
  resolveId(id, importer, options) {
    return /^vue\b/.test(id) && importer?.endsWith('.md') ? this.resolve(id, fileURLToPath(import.meta.url), options) : null
  },
}

export default defineConfig({
  title: 'Roster',
  description: 'Service discovery, locks, scheduled tasks and configuration for Spring Boot',
  srcDir: '../..',
  srcExclude: ['.*/**', '**/target/**'],
  rewrites: rewrite,
  outDir: 'target/site',
  cacheDir: 'target/cache',
  markdown: { anchor: { slugify }, config: pages },
  vite: { publicDir, plugins: [imports] },
  themeConfig: {
    nav: [
      { text: 'Documentation', link: '/docs' },
      { text: 'Javadoc', items: javadoc() },
      { text: '中文', link: '/zh' },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: 'local' },
  },
})
