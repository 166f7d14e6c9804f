import type { Address } from '../kernel/role.ts'
import type { NetworkConfig } from '../network/network.ts'

/** The version of the format that this code reads and writes. */
export const SCHEMA = 'clusterscope/1'

/** What every action may say. The lab's own fields stand beside these. */
export interface Action {
  readonly do: string
  /**
   * Virtual time of the action. Without it: when the action before has settled. Beside `at_step` the clock moves on to it,
   * and what was due before comes later.
   */
  readonly at_ms?: number
  /**
   * The action happens right after this step, whatever is in flight: an intervention made by hand. It does
   * not stand in the order of the others.
   */
  readonly at_step?: number
  /** The name of that step's event. Corrections move the numbers of steps; see `placeActions`. */
  readonly at_event?: string
  /** Milestone on the scrubber. */
  readonly mark?: string
  /** The id of that milestone, if it differs from its label. */
  readonly mark_id?: string
  readonly node?: Address
  readonly [field: string]: unknown
}

export interface Expectation {
  readonly property: string
  readonly outcome: 'holds' | 'violated' | 'undecided'
}

/** A moment that a lecture stops at, with one claim in plain words. */
export interface Beat {
  /** The id of a milestone, the name of an event such as `notify 50>58`, `start` or `end`. */
  readonly at: string
  /** A few words for the timeline. */
  readonly label?: string
  /** `*…*` marks what matters most, `[…]` draws a node. */
  readonly claim: string
  /** What makes the claim true. Where an edited run differs, the claim is not made. */
  readonly check: readonly Check[]
  /** What a lecturer may ask there. */
  readonly question?: string
  /** For the speaker alone. */
  readonly notes?: string
}

export interface Check {
  /** A field of what a run prints, such as `nodes.50.successor`; items of a list go by their id, name or number. */
  readonly path: string
  /** Numbers agree when they do to as many decimals as this one has. */
  readonly equals: unknown
}

/** What a challenge asks for. */
export interface Goal {
  /** In one sentence, as a task. */
  readonly says: string
  /** All of them have to be so at the end of the run. */
  readonly parts: readonly GoalPart[]
}

export interface GoalPart {
  /** In a few words, as a fact. */
  readonly says: string
  readonly check: readonly Check[]
  /** It is enough that it was so after any one step. */
  readonly ever?: boolean
}

/** What may be done by hand in a challenge. */
export interface Allowance {
  /** As an action says it. */
  readonly do: string
  readonly times: number
  /** To whom; without it, to any node. */
  readonly nodes?: readonly Address[]
}

/** A scenario that was read and checked: it says everything that a run needs. */
export interface Scenario {
  readonly schema: typeof SCHEMA
  readonly lab: string
  readonly title: string
  readonly summary: string
  /** The built-in scenario that this one is an edited version of: its title and summary say in what. */
  readonly basedOn?: string
  readonly seed: number
  readonly network: NetworkConfig
  /** The lab's own part, checked by the lab's schema. */
  readonly config: unknown
  readonly actions: readonly Action[]
  /** Lines of the pseudo-code that are left out, by what the listing calls them. */
  readonly without?: readonly string[]
  /** Lines that have another form, which each of them names. */
  readonly instead?: Readonly<Record<string, string>>
  /** What may happen besides, at any time and as often as one likes, where every order of events is explored. */
  readonly may?: readonly Action[]
  readonly until_ms?: number
  /** What nodes choose, in the order of their choices, where the seed is not to draw it. */
  readonly choices?: readonly number[]
  readonly expect: readonly Expectation[]
  /** In the order in which they come. */
  readonly beats?: readonly Beat[]
  /** Makes it a challenge: what is done by hand is to reach this. */
  readonly goal?: Goal
  /** Without it, anything may be done by hand. */
  readonly allowed?: readonly Allowance[]
  /** From the first push to the last step before the answer. */
  readonly hints?: readonly string[]
  /** A shortest way to the goal: what a branch does that reaches it. */
  readonly solution?: readonly Action[]
  /**
   * The texts of the files that the scenario names, by their paths. Whoever loads the scenario loads them;
   * they are no part of the document.
   */
  readonly files?: Readonly<Record<string, string>>
}

/**
 * What a scenario does by itself, and what was done by hand before a step was over. What was done by hand after it belongs
 * to one future of that step, which others do not share.
 *
 * @param begun how many actions of the script count; without it, all.
 */
export function actionsUpTo(
  { actions }: Pick<Scenario, 'actions'>,
  step: number,
  begun = Number.POSITIVE_INFINITY,
): Action[] {
  let scripted = 0
  return actions.filter(({ at_step }) => (at_step === undefined ? scripted++ < begun : at_step < step))
}

/** A scenario as it is written down: without the texts of the files that it names. */
export function documentOf(scenario: Scenario): Omit<Scenario, 'files'> {
  const document: { -readonly [K in keyof Scenario]: Scenario[K] } = { ...scenario }
  delete document.files
  return document
}

/** A scenario with the texts of the files that it names. */
export function withFiles(scenario: Scenario, files: Scenario['files']): Scenario {
  return files === undefined ? scenario : { ...scenario, files }
}
