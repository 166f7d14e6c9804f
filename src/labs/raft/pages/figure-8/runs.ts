import type { Frame } from '../../../../engine/record/frame.ts'
import { Recorder } from '../../../../engine/record/recorder.ts'
import type { Recording } from '../../../../engine/record/recording.ts'
import type { Step } from '../../../../engine/record/step.ts'
import { narratedRaftProtocol } from '../../../../narration/raft/protocol.ts'
import type { RaftNodeState } from '../../../../protocols/raft/state.ts'
import { formatLink } from '../../../../store/url/link.ts'
import type { RaftScenario } from '../../typedRun.ts'
import { type CurrentTermRuleSetting, FIGURE8_PARTS, type Figure8Part } from './urlState.ts'

export const CURRENT_TERM_RULE_LINE_ID = 'commit.ownTerm'
export const FIGURE8_ENDINGS = ['d', 'e'] as const
export type Figure8Ending = (typeof FIGURE8_ENDINGS)[number]

export const FIGURE8_SCENARIOS = ['raft-figure-8', 'raft-figure-8-lost', 'raft-figure-8-kept'] as const

export interface Figure8Run {
  readonly scenario: RaftScenario
  readonly recording: Recording<RaftNodeState>
  /**
   * A link that opens the run at the step where the leader of panel (c) counts a majority and decides whether to
   * commit.
   */
  readonly link: string
}

/** The runs for the two endings of the figure. They are identical up to panel (c). */
export type Figure8RunsByEnding = Readonly<Record<Figure8Ending, Figure8Run>>
export type Figure8RunsByRuleSetting = Readonly<Record<CurrentTermRuleSetting, Figure8RunsByEnding>>

/**
 * Records the four runs of Figure 8.
 *
 * @param scenarios The scenarios named in `FIGURE8_SCENARIOS`, in that order.
 */
export function recordFigure8Runs(scenarios: readonly RaftScenario[]): Figure8RunsByRuleSetting {
  const [d, lost, e] = scenarios.map((scenario, i) => recordRun(scenario, FIGURE8_SCENARIOS[i])) as [
    Figure8Run,
    Figure8Run,
    Figure8Run,
  ]
  return {
    in: { d, e },
    out: {
      d: lost,
      e: recordRun({ ...e.scenario, basedOn: FIGURE8_SCENARIOS[2], without: [CURRENT_TERM_RULE_LINE_ID] }),
    },
  }
}

function recordRun(scenario: RaftScenario, builtIn?: string): Figure8Run {
  const recorder = new Recorder(narratedRaftProtocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const tree = { branches: [{ origin: undefined }] }
  const path = formatLink({
    source: { builtIn },
    scenario,
    tree,
    branch: 0,
    cursor: findStepOfLastCommitCheck(recording, 'c')?.index ?? 0,
    recording,
  })
  return { scenario, recording, link: `#${path}` }
}

/**
 * Returns the step that panel `part` of the figure shows: the last step before the next panel begins or a server
 * crashes.
 */
function findFigure8PartEnd({ steps }: Recording<RaftNodeState>, part: Figure8Part): number {
  const first = steps.findIndex(({ milestone }) => milestone?.id === `(${part})`)
  const next = steps.findIndex(
    ({ milestone, kind }, i) =>
      i > first && (kind === 'crash' || FIGURE8_PARTS.some((part) => milestone?.id === `(${part})`)),
  )
  return next < 0 ? steps.length : next
}

export function getFigure8Frame(runs: Figure8RunsByEnding, part: Figure8Part): Frame<RaftNodeState> {
  const { recording } = runs[part === 'e' ? 'e' : 'd']
  return recording.frame(findFigure8PartEnd(recording, part))
}

/**
 * Returns the last step in which the leader counted the replicas of an entry. Only steps up to the end of panel `part`
 * count.
 */
export const findStepOfLastCommitCheck = (
  recording: Recording<RaftNodeState>,
  part: Figure8Part,
): Step<RaftNodeState> | undefined =>
  recording.steps
    .slice(0, findFigure8PartEnd(recording, part))
    .findLast(({ notes }) => notes.some(({ line }) => line === 'commit.majority'))
