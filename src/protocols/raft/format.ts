import * as v from 'valibot'
import { isAction } from '../../engine/run/commonActions.ts'
import {
  createExpectedGotError,
  type DocumentPath,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import type { ScenarioLintWarning } from '../../engine/scenario/warning.ts'
import { namesOfItems, withoutItem } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { actionsAcceptedBySchema, validateAtMost } from '../formatChecks.ts'
import { validatePartitionGroups } from '../validatePartitionGroups.ts'
import type { RaftAction, RaftScenario } from './config.ts'
import { type RaftConfig, raftActionSchema, raftConfigSchema } from './config.ts'
import { highestInitialTerm } from './initialNodes.ts'
import { RAFT_LINES_USER_CAN_DISABLE } from './listing.ts'
import { raftProperties } from './properties.ts'

/**
 * The most reads and writes in one scenario. More would need too much memory, because a recording stores every version
 * of the log.
 */
const MAX_OPERATIONS = 5000

/** A log as a scenario file writes it: only the term of each entry. */
type Log = readonly number[]

/**
 * Warns if the initial leader cannot have won its election, because a server refuses a candidate whose log is less
 * up-to-date than its own (section 5.4.1).
 */
function electionWarnings(config: RaftConfig): ScenarioLintWarning[] {
  const { servers, members = servers, leader, logs, term = highestInitialTerm(config) + 1 } = config
  if (leader === undefined) return []
  const logAtElection = entriesBefore(term, logs[leader] ?? [])
  const refusing = members.filter((name) => {
    const log = logs[name] ?? []
    // Skip a log that has an entry of the leader's term. The leader has changed that log since the election, so we
    // cannot tell how the server voted.
    return !log.includes(term) && isMoreUpToDate(log, logAtElection)
  })
  const votes = members.length - refusing.length
  if (2 * votes > members.length) return []
  return [
    {
      code: 'impossibleStart',
      path: 'config.leader',
      text: `${leader} cannot have won the election for term ${term}. Its log is less up-to-date than the log of ${refusing.join(' and of ')}, so it gets at most ${votes} of ${members.length} votes.`,
    },
  ]
}

/**
 * Warns if two logs have entries of the same term after different earlier entries. This is impossible, because all
 * entries of a term come from one leader (section 5.3).
 */
function logWarnings({ logs }: RaftConfig): ScenarioLintWarning[] {
  const all = Object.entries(logs)
  return all.flatMap(([name, log], i): ScenarioLintWarning[] => {
    for (const [otherName, other] of all.slice(0, i)) {
      const term = log.find(
        (item) => other.includes(item) && entriesBefore(item, log).join() !== entriesBefore(item, other).join(),
      )
      if (term === undefined) continue
      return [
        {
          code: 'impossibleStart',
          path: `config.logs.${name}`,
          text: `the logs of ${otherName} and ${name} differ before their first entry of term ${term}. Raft cannot reach this state, because all entries of a term come from one leader.`,
        },
      ]
    }
    return []
  })
}

const entriesBefore = (term: number, log: Log): Log => log.filter((entry) => entry < term)

function isMoreUpToDate(log: Log, other: Log): boolean {
  const [lastTerm, otherLastTerm] = [log.at(-1) ?? 0, other.at(-1) ?? 0]
  return lastTerm === otherLastTerm ? log.length > other.length : lastTerm > otherLastTerm
}

/** The format of Raft scenarios: the schema, and the constraints between fields. */
export const raftScenarioFormat: ScenarioParsingRules<RaftScenario> = {
  schema: scenarioSchema('raft', raftConfigSchema, raftActionSchema),
  mutations: RAFT_LINES_USER_CAN_DISABLE,
  // Warns about initial states that Raft cannot reach. A violation after such a start would say nothing about Raft.
  warnings: ({ config }) => [electionWarnings, logWarnings].flatMap((find) => find(config)),
  properties: namesOfItems(raftProperties.properties),
  check(document, isValid) {
    const { success, output: config } = v.safeParse(raftConfigSchema, document.config)
    if (!success) return []
    const actionErrors = actionsAcceptedBySchema<RaftAction>(document, isValid, ['actions', 'may', 'solution']).flatMap(
      ({ action, path }) => validateAction(action, path, config),
    )
    const operations = actionsAcceptedBySchema<RaftAction>(document, isValid).filter(
      ({ action }) => action.do === 'put' || action.do === 'get',
    )
    const sizeErrors = validateAtMost('actions', MAX_OPERATIONS, 'reads and writes', operations.length)
    return [...validateConfig(config), ...validateInitialLogs(config), ...sizeErrors, ...actionErrors]
  },
}

/** Checks that a name, or each name in a list, is known and not repeated. */
function validateNames(path: string | DocumentPath, named: unknown, known: readonly string[]): ValidationError[] {
  return [named ?? []].flat().flatMap((name, i, all) => {
    if (!known.includes(name as string)) return createExpectedGotError(path, `one of ${known.join(', ')}`, name, known)
    return all.indexOf(name) < i ? createExpectedGotError(path, 'a list without duplicate names', name) : []
  })
}

function validateConfig(config: RaftConfig): ValidationError[] {
  const { servers, clients, members, leader, logs, term } = config
  const nodes = [...servers, ...clients]
  return [
    ...validateNames('config', nodes, nodes),
    ...nodes.flatMap((name) =>
      name === 'all' || name in Object.prototype
        ? createExpectedGotError('config', 'a name that is not reserved', name)
        : [],
    ),
    ...validateNames('config.members', members, servers),
    ...validateNames('config.leader', leader, members ?? servers),
    ...validateNames('config.logs', Object.keys(logs), servers),
    ...Object.entries(logs).flatMap(([name, terms]) =>
      terms.some((one, i) => one < (terms[i - 1] ?? 0))
        ? createExpectedGotError(`config.logs.${name}`, 'a list of terms that never decrease', terms)
        : [],
    ),
    ...(term !== undefined && term < highestInitialTerm(config)
      ? [
          createExpectedGotError(
            'config.term',
            `at least ${highestInitialTerm(config)}, the highest term in the logs`,
            term,
          ),
        ]
      : []),
  ]
}

/**
 * Rejects initial logs that Raft cannot produce. They would violate Raft's properties even though the rules are
 * correct.
 */
function validateInitialLogs(config: RaftConfig): ValidationError[] {
  const { servers, members = servers, leader, logs, term, committed } = config
  const logOf = (name: string) => (Object.hasOwn(logs, name) && logs[name]) || []
  const holders = members.filter((name) => logOf(name).length >= committed)
  const model = logOf(leader ?? holders[0] ?? '')
  const differ = (matters: (entry: number, i: number) => boolean) =>
    servers.filter((name) => logOf(name).some((entry, i) => matters(entry, i) && entry !== model[i]))
  if (2 * holders.length <= members.length || differ((_, i) => i < committed).length > 0)
    return [
      createExpectedGotError(
        'config.committed',
        'a smaller number (a majority of the members must store every committed entry, and no log may have a different entry at that index)',
        committed,
      ),
    ]
  return differ((entry) => leader !== undefined && entry === term).map((name) =>
    createExpectedGotError(
      `config.logs.${name}`,
      `a log that agrees with leader ${leader} (every entry from term ${term} must also be in the leader’s log)`,
      logOf(name),
    ),
  )
}

function validateAction(action: RaftAction, path: DocumentPath, { servers, clients }: RaftConfig): ValidationError[] {
  const nodes = [...servers, ...clients]
  const known = {
    node: isAction(action, 'crash', 'recover', 'fire') ? nodes : servers,
    client: clients,
    via: servers,
    members: servers,
    reaches: servers,
    to: withoutItem(servers, action.node),
  }
  return [
    ...Object.entries(known).flatMap(([field, names]) =>
      validateNames([...path, field], fieldsOf(action)[field], names),
    ),
    ...validatePartitionGroups(
      action.do === 'partition' ? action.groups : [],
      [...path, 'groups'],
      (name) => (nodes.includes(name) ? undefined : `one of ${nodes.join(', ')}`),
      nodes,
    ),
  ]
}
