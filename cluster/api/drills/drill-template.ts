/** The drill with which the editor begins. Its reference solution is the repair that the console recommends. */
export function drillTemplate(id: string, title: string): string {
  return `format: 2
id: '${id}'
title: ${JSON.stringify(title)}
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
