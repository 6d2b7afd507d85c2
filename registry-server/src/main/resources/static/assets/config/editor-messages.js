// Messages for editing the configuration as text.

import { addMessages } from '../i18n.js';

addMessages({
  en: {
    'editor.open': 'Edit as text',
    'editor.label': 'Values of {application}',
    'editor.hint': 'Edit the lines, or replace the whole text with YAML or properties. A property ' +
      'that you remove is deleted, and a document for a profile replaces that profile. ' +
      'You see the difference before anything is written.',
    'editor.omitted': 'A file cannot contain these properties, so they stay as they are: {keys}',
    'editor.review': 'Show the difference',
    'editor.same': 'The text changes no value.',
    'editor.mixed': 'Line {line} is YAML, but the text begins as properties. Write name=value, ' +
      'or replace the whole text with YAML.',
    'editor.profile': 'Line {line}: this is the text of one profile. A file with documents for ' +
      'profiles belongs into the text of {application}.',
    'editor.profile.open': 'Edit the text of {application}',
    'editor.profile.use': 'See who uses the profile {profile}',
    'editor.profiles': 'The text has no document for the {count|profile|profiles} {profiles}, so ' +
      '{count|its|their} values stay.',
    'editor.profiles.unread': 'The profiles could not be read when you opened the editor, so changes ' +
      'by others cannot be detected. Copy your text, cancel, and edit the text again.',
    'editor.lists': 'Somebody changed the {count|list|lists} {lists} while you were editing, so ' +
      'elements may have moved. Your text replaces all elements.',
    'editor.replaced': '{count} of its changes {count|has|have} been undone or replaced since.',
    'editor.new': 'New application',
    'editor.new.refused': 'You may not configure {application}.',
    'editor.new.text': 'Enter its spring.application.name. Then paste its application.yml, with ' +
      'all profiles.',
    'editor.twice': 'Lines {first} and {line} both set {key}. Remove one of them.',
    'editor.masked.list': 'The list {list} has masks, which do not move with their elements. ' +
      'Cancel, choose Show secrets, and edit the text again.',
    'editor.comments': 'Comments and the order of the lines are not stored.',
    'editor.reopen': 'Your text changes nothing else. To replace these values, cancel, and edit ' +
      'the text again.',
    'editor.discard.title': 'Discard your changes?',
    'editor.discard': 'Discard',
    'editor.write.title': 'Change the values of {application}?',
    'editor.write': 'Write the step',
    'editor.effect.conflict': '{count} {count|change|changes} by somebody else {count|is|are} ' +
      'overwritten',
    'editor.effect.deleted': '{count} {count|property is|properties are} deleted',
    'editor.effect.changed': '{count} {count|property changes|properties change}',
    'editor.effect.added': '{count} {count|property is|properties are} added',
    'editor.meanwhile': 'Written by {by} at {at}, while you were editing.',
    'editor.kept': 'Somebody changed these properties while you were editing, and these changes ' +
      'stay: {keys}',
    'editor.written': 'Step {version} is written, with {count} {count|change|changes}.',
    'editor.close': 'Close',
  },
  zh: {
    'editor.open': '以文本编辑',
    'editor.label': '{application} 的配置',
    'editor.hint': '可以逐行编辑，也可以用 YAML 或 properties 替换全部文本。' +
      '从文本中移除的配置项将被删除，环境文档会替换该环境的全部配置。写入前会先显示差异。',
    'editor.omitted': '以下配置项无法写在文件中，将保持不变：{keys}',
    'editor.review': '查看差异',
    'editor.same': '文本没有改变任何值。',
    'editor.mixed': '第 {line} 行是 YAML，但文本以 properties 格式开头。' +
      '请写成 name=value，或用 YAML 替换全部文本。',
    'editor.profile': '第 {line} 行：这是单个环境的文本。含有环境文档的文件应粘贴到 {application} 的文本中。',
    'editor.profile.open': '编辑 {application} 的文本',
    'editor.profile.use': '查看环境 {profile} 的生效情况',
    'editor.profiles': '文本中没有环境 {profiles} 的文档，其配置将保持不变。',
    'editor.profiles.unread': '打开编辑器时未能读取各环境的配置，因此无法发现他人的修改。' +
      '请复制您的文本，取消后重新编辑。',
    'editor.lists': '在您编辑期间，有人修改了列表 {lists}，其元素可能已移动。您的文本将替换全部元素。',
    'editor.replaced': '其中 {count} 处改动此后已被撤销或替换。',
    'editor.new': '新建应用',
    'editor.new.refused': '您无权配置 {application}。',
    'editor.new.text': '请输入应用的 spring.application.name，然后粘贴其 application.yml，可包含所有环境。',
    'editor.twice': '第 {first} 行和第 {line} 行都设置了 {key}。请移除其中一行。',
    'editor.masked.list': '列表 {list} 含有掩码，掩码不会随元素移动。请取消，选择“显示机密”，然后重新编辑文本。',
    'editor.comments': '注释和各行的顺序不会被保存。',
    'editor.reopen': '您的文本没有其他改动。如需替换这些值，请取消后重新编辑文本。',
    'editor.discard.title': '放弃您的修改？',
    'editor.discard': '放弃',
    'editor.write.title': '修改 {application} 的配置？',
    'editor.write': '写入变更',
    'editor.effect.conflict': '他人的 {count} 处修改将被覆盖',
    'editor.effect.deleted': '删除 {count} 个配置项',
    'editor.effect.changed': '修改 {count} 个配置项',
    'editor.effect.added': '新增 {count} 个配置项',
    'editor.meanwhile': '在您编辑期间，{by} 于 {at} 写入了该值。',
    'editor.kept': '在您编辑期间，有人修改了以下配置项，这些修改将会保留：{keys}',
    'editor.written': '变更 {version} 已写入，共 {count} 处改动。',
    'editor.close': '关闭',
  },
});
