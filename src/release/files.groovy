// Attaches the files for the release page. Maven signs and deploys what is attached.
// The GPG plugin cannot write the signature of a file whose path has '..'.
def root = project.basedir.parentFile.parentFile
def attach = { String type, String classifier, File file ->
    session.lookup('org.apache.maven.project.MavenProjectHelper').attachArtifact(project, type, classifier, file)
}

['registry-server', 'lock-service'].each { attach('jar', it, new File(root, "$it/target/$it-${project.version}.jar")) }
attach('jar', 'server', new File(root, 'src/server/target/roster.jar'))

// The Debian package, and the archive for other systems.
new File(root, 'src/server/target').listFiles()?.each { file ->
    ['deb', 'tar.gz'].findAll { file.name.endsWith(".$it") }.each { attach(it, null, file) }
}

// The release notes are the section of CHANGELOG.md about this version. A snapshot has what is unreleased.
def heading = project.version.endsWith('-SNAPSHOT') ? 'Unreleased' : project.version
def section = new File(root, 'CHANGELOG.md').getText('UTF-8').split(/(?m)^## /).find { it.tokenize()[0] == heading }
if (!section) {
    throw new IllegalStateException("CHANGELOG.md has no heading '## $heading'")
}
def notes = new File(project.build.directory, 'notes.md')
notes.parentFile.mkdirs()
notes.setText("# Roster $project.version${section - heading}", 'UTF-8')
attach('md', 'notes', notes)
