/** What is said in the palette, in Simplified Chinese. */
import type { Translation } from '../../../cluster/base/i18n/template.ts';
import type { en } from './palette.en.ts';

export const zh = {
  'palette.placeholder': '输入界面、命令、成员、演练、设置，或 /app 这样的路径',
  'palette.help': '↑ ↓ 选择，Enter 执行，输入 / 查找 Znode 路径',
  'palette.helpPath': '↑ ↓ 选择，Tab 补全，Enter 打开，Ctrl+Enter（⌘ Enter）在旁边打开',
  'palette.nothing': '没有匹配项，请减少输入的字符。',
  'palette.found': '搜索结果',
  'palette.openPath': '打开此路径',
  'palette.logOf': '成员 {member} 的日志',
  'palette.drill': '{id} {title}',
  'palette.drillLevel': '难度 {level}',
  'palette.dark': '切换到深色主题',
  'palette.light': '切换到浅色主题',
  'palette.highContrast': '切换到高对比度',
  'palette.normalContrast': '切换到普通对比度',
  'palette.group.recent': '最近使用',
  'palette.group.screens': '界面',
  'palette.group.commands': '命令',
  'palette.group.members': '成员',
  'palette.group.drills': '演练',
  'palette.group.settings': '设置',
  'palette.group.runbook': '运维手册',
  'palette.group.znodes': 'Znode',
  'notice.backup': '创建备份',
  'tour.again': '重新显示导览',

  'tour.title': '导览',
  'tour.help': '用三步了解界面，并开始第一次演练。',
  'tour.step': '第 {step} 步，共 {total} 步',
  'tour.next': '下一步',
  'tour.back': '上一步',
  'tour.leave': '退出导览',
  'tour.drill': '从演练 D01 开始',
  'tour.health.title': '集群状态看这里',
  'tour.health.text':
    '一句话说明集群的状态，盾牌旁的数字表示还能失去几个成员。点击可查看每个原因、处理办法和运维手册。',
  'tour.rail.title': '功能各就各位',
  'tour.rail.text':
    '在“故障”中注入故障，在“概览”和“日志”中观察，在“演练”中练习。这个集群只属于您，不会影响其他任何系统。',
  'tour.palette.title': '一个输入框找到一切',
  'tour.palette.text':
    '按 {keys} 可打开任意界面、命令、成员或 Znode。接下来不妨做一次演练：系统会出现故障，由您找出原因。',
  'notice.preferences': '保存偏好设置',
} satisfies Translation<typeof en>;
