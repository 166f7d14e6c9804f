import type { RaftAction, RaftScenario } from '../../../protocols/raft/config.ts'

/** Returns the smallest server count that still includes every server that the scenario refers to. */
export function getMinRaftServerCount({ config, actions }: RaftScenario): number {
  const { servers, leader, members } = config
  const named = [leader, members?.[0], ...actions.flatMap(serversNamedBy)]
  return Math.max(1, servers.findLastIndex((name) => named.includes(name)) + 1)
}

/**
 * Adds or removes servers at the end of the list. In a network partition, a new server joins the group of the last
 * server.
 */
export function withRaftServerCount(scenario: RaftScenario, count: number): RaftScenario {
  const old = scenario.config
  const stem = /^([A-Za-z]{1,4})\d+$/.exec(old.servers[0] ?? '')?.[1] ?? 'S'
  const added: string[] = []
  for (let i = old.servers.length + 1; old.servers.length + added.length < count; i++)
    if (![...old.servers, ...old.clients].includes(stem + i)) added.push(stem + i)
  const stays = (name: string) => old.servers.indexOf(name) < count
  const resized = (names: readonly string[]) => [
    ...names.filter(stays),
    ...(names.includes(old.servers.at(-1) as string) ? added : []),
  ]
  return {
    ...scenario,
    config: {
      ...old,
      servers: resized(old.servers),
      ...(old.members && { members: old.members.filter(stays) }),
      logs: Object.fromEntries(Object.entries(old.logs).filter(([name]) => stays(name))),
    },
    actions: scenario.actions.map((action) =>
      action.do === 'partition' ? { ...action, groups: action.groups.map(resized) } : action,
    ),
  }
}

function serversNamedBy(action: RaftAction): readonly (string | undefined)[] {
  switch (action.do) {
    case 'put':
    case 'get':
      return [action.via]
    case 'change':
      return [action.via, ...action.members]
    case 'timeout':
      return [action.node, ...(action.reaches ?? [])]
    case 'replicate':
      return [action.node, action.to]
    default:
      return [action.node]
  }
}
