import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SolvedProblem } from '../definition.ts'

/** A node or key as a textbook gives it: `10`, or `alpha = 10`. */
export interface NamedId {
  readonly id: DhtId
  readonly name?: string
}

/** The nodes and keys of a typed problem that have names. */
export interface IdNames {
  readonly namedNodes?: readonly NamedId[]
  readonly namedKeys?: readonly NamedId[]
}

/** Returns undefined in place of an empty list, so that a problem without names has no trace of them. */
export function selectNamedIds(ids: readonly NamedId[]): NamedId[] | undefined {
  const named = ids.filter(({ name }) => name !== undefined)
  return named.length === 0 ? undefined : named
}

/** Formats a key without its noun: "10" or "alpha (ID 10)". */
export const formatNamedId = ({ id, name }: NamedId): string => (name === undefined ? `${id}` : `${name} (ID ${id})`)

/** Adds the names to the problem's conventions. The simulator and the entries know only IDs. */
export function withIdNames({ namedNodes, namedKeys }: IdNames, problem: SolvedProblem): SolvedProblem {
  const list = (title: string, ids: readonly NamedId[] | undefined) =>
    ids ? [`${title}: ${ids.map(({ id, name }) => `${name} = ${id}`).join(', ')}.`] : []
  const sentences = [...list('Nodes', namedNodes), ...list('Keys', namedKeys)]
  if (sentences.length === 0) return problem
  const rules = [...sentences, 'Answer with IDs.', problem.rules].join(' ')
  return { ...problem, rules, prompt: problem.prompt.replace(problem.rules, () => rules) }
}
