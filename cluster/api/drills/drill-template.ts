/** The drill with which the editor begins. Its reference solution is the repair that the console recommends. */
export function drillTemplate(id: string): string {
  return `format: 2
id: '${id}'
title: { en: One member is down, zh: 一个成员已停止 }
mode: manual
roles: { victim: follower }
method:
  - fault: { kind: kill }
    target: $victim
diagnosis:
  answer: { members: [$victim], cause: processTerminated }
operators:
  reference:
    - sleep: 3s
    - declare: true
    - diagnose: { members: [$victim], cause: processTerminated }
    - { command: member.start, with: { member: $victim } }
`;
}
