import * as v from 'valibot'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { type DocumentPath, type ValidationError, validationError } from '../../engine/scenario/validationError.ts'
import { actionsAcceptedBySchema } from '../formatChecks.ts'
import { validatePartitionGroups } from '../validatePartitionGroups.ts'
import { type RaftConfig, raftActionSchema, raftConfigSchema } from './config.ts'
import { highestInitialTerm } from './initialNodes.ts'
import { raftMutations } from './listing.ts'
import { raftProperties } from './properties.ts'
import { raftInitialStateWarnings } from './startWarnings.ts'

/** The format of Raft scenarios: the schema, and the constraints between fields. */
export const raftScenarioFormat: ScenarioFormat = {
  schema: scenarioSchema('raft', raftConfigSchema, raftActionSchema),
  mutations: raftMutations,
  warnings: raftInitialStateWarnings,
  properties: raftProperties.properties.map(({ name }) => name),
  check(document, isValid) {
    const { success, output: config } = v.safeParse(raftConfigSchema, document.config)
    if (!success) return []
    const actionErrors = actionsAcceptedBySchema(document, isValid, ['actions', 'may', 'solution']).flatMap(
      ({ action, path }) => validateAction(action, path, config),
    )
    return [...validateConfig(config), ...validateInitialLogs(config), ...actionErrors]
  },
}

/** Checks that a name, or each name in a list, is known and not repeated. */
function validateNames(path: string | DocumentPath, named: unknown, known: readonly string[]): ValidationError[] {
  return [named ?? []].flat().flatMap((name, i, all) => {
    if (!known.includes(name as string)) return validationError(path, `one of ${known.join(', ')}`, name, known)
    return all.indexOf(name) < i ? validationError(path, 'a list without duplicate names', name) : []
  })
}

function validateConfig(config: RaftConfig): ValidationError[] {
  const { servers, clients, members, leader, logs, term } = config
  const nodes = [...servers, ...clients]
  return [
    ...validateNames('config', nodes, nodes),
    ...nodes.flatMap((name) =>
      name === 'all' || name in Object.prototype ? validationError('config', 'a name that is not reserved', name) : [],
    ),
    ...validateNames('config.members', members, servers),
    ...validateNames('config.leader', leader, members ?? servers),
    ...validateNames('config.logs', Object.keys(logs), servers),
    ...Object.entries(logs).flatMap(([name, terms]) =>
      terms.some((one, i) => one < (terms[i - 1] ?? 0))
        ? validationError(`config.logs.${name}`, 'a list of terms that never decrease', terms)
        : [],
    ),
    ...(term !== undefined && term < highestInitialTerm(config)
      ? [validationError('config.term', `at least ${highestInitialTerm(config)}, the highest term in the logs`, term)]
      : []),
  ]
}

/**
 * Rejects initial logs that Raft cannot produce. They would violate Raft's properties even though the rules are
 * correct.
 */
function validateInitialLogs({
  servers,
  members = servers,
  leader,
  logs,
  term,
  committed,
}: RaftConfig): ValidationError[] {
  const logOf = (name: string) => (Object.hasOwn(logs, name) && logs[name]) || []
  const holders = members.filter((name) => logOf(name).length >= committed)
  const model = logOf(leader ?? holders[0] ?? '')
  const differ = (matters: (entry: number, i: number) => boolean) =>
    servers.filter((name) => logOf(name).some((entry, i) => matters(entry, i) && entry !== model[i]))
  if (2 * holders.length <= members.length || differ((_, i) => i < committed).length > 0)
    return [
      validationError(
        'config.committed',
        'a smaller number (a majority of the members must store every committed entry, and no log may have a different entry at that index)',
        committed,
      ),
    ]
  return differ((entry) => leader !== undefined && entry === term).map((name) =>
    validationError(
      `config.logs.${name}`,
      `a log that agrees with leader ${leader} (every entry from term ${term} must also be in the leader’s log)`,
      logOf(name),
    ),
  )
}

function validateAction(
  action: ScenarioAction,
  path: DocumentPath,
  { servers, clients }: RaftConfig,
): ValidationError[] {
  const nodes = [...servers, ...clients]
  const known = {
    node: ['crash', 'fail', 'recover', 'fire'].includes(action.do) ? nodes : servers,
    client: clients,
    via: servers,
    members: servers,
    reaches: servers,
    to: servers.filter((name) => name !== action.node),
  }
  return [
    ...Object.entries(known).flatMap(([field, names]) => validateNames([...path, field], action[field], names)),
    ...validatePartitionGroups(
      (action.groups ?? []) as string[][],
      [...path, 'groups'],
      (name) => (nodes.includes(name) ? undefined : `one of ${nodes.join(', ')}`),
      nodes,
    ),
  ]
}
