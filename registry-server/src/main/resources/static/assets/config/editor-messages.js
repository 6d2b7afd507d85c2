// Messages for editing the configuration as text.

import { addMessages } from '../i18n.js';

addMessages({
  en: {
    'editor.open': 'Edit as text',
    'editor.label': 'Values of {application}',
    'editor.hint': 'Edit the lines, or replace the whole text with YAML or properties. A property ' +
      'that you remove is deleted. You see the difference before anything is written.',
    'editor.omitted': 'A file cannot contain these properties, so they stay as they are: {keys}',
    'editor.review': 'Show the difference',
    'editor.same': 'The text changes no value.',
    'editor.mixed': 'Line {line} is YAML, but the text begins as properties. Write name=value, ' +
      'or replace the whole text with YAML.',
    'editor.profile': 'Line {line}: the text has a document for a profile. Remove this document, ' +
      'and paste its values into the text of the profile, without the condition.',
    'editor.profile.open': 'Edit the text of the profile {profile}',
    'editor.twice': 'Lines {first} and {line} both set {key}. Remove one of them.',
    'editor.masked.list': 'The list {list} has masks, which do not move with their elements. ' +
      'Cancel, choose Show secrets, and edit the text again.',
    'editor.comments': 'Comments and the order of the lines are not stored.',
    'editor.gap.close': 'Close the {count|gap|gaps}',
    'editor.gap.closed': 'The elements are renumbered. Check the new difference below.',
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
    'editor.outdated': 'Nothing was written, because somebody has just changed one of these ' +
      'values. Check the new difference above.',
    'editor.written': 'Step {version} is written, with {count} {count|change|changes}.',
    'editor.close': 'Close',
  },
  zh: {
    'editor.open': '以文本编辑',
    'editor.label': '{application} 的配置',
    'editor.hint': '可以逐行编辑，也可以用 YAML 或 properties 替换全部文本。' +
      '从文本中移除的配置项将被删除。写入前会先显示差异。',
    'editor.omitted': '以下配置项无法写在文件中，将保持不变：{keys}',
    'editor.review': '查看差异',
    'editor.same': '文本没有改变任何值。',
    'editor.mixed': '第 {line} 行是 YAML，但文本以 properties 格式开头。' +
      '请写成 name=value，或用 YAML 替换全部文本。',
    'editor.profile': '第 {line} 行：文本包含某个环境的文档。' +
      '请移除该文档，去掉激活条件后将其中的值粘贴到该环境的文本中。',
    'editor.profile.open': '编辑环境 {profile} 的文本',
    'editor.twice': '第 {first} 行和第 {line} 行都设置了 {key}。请移除其中一行。',
    'editor.masked.list': '列表 {list} 含有掩码，掩码不会随元素移动。请取消，选择“显示机密”，然后重新编辑文本。',
    'editor.comments': '注释和各行的顺序不会被保存。',
    'editor.gap.close': '消除空缺',
    'editor.gap.closed': '列表元素已重新编号。请检查下方新的差异。',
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
    'editor.outdated': '有人刚刚修改了其中的值，因此未写入任何内容。请检查上方新的差异。',
    'editor.written': '变更 {version} 已写入，共 {count} 处改动。',
    'editor.close': '关闭',
  },
});
