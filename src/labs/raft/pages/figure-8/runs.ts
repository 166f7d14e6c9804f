import type { Frame } from '../../../../engine/record/frame.ts'
import { Recorder } from '../../../../engine/record/recorder.ts'
import type { Recording } from '../../../../engine/record/recording.ts'
import type { Step } from '../../../../engine/record/step.ts'
import { narratedRaftProtocol } from '../../../../narration/raft/protocol.ts'
import type { RaftScenario } from '../../../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../../../protocols/raft/state.ts'
import { formatLink } from '../../../../store/url/link.ts'
import {
  type CurrentTermCommitRuleSetting,
  RAFT_FIGURE8_PANEL_LETTERS,
  type RaftFigure8PanelLetter,
} from './urlState.ts'

export const CURRENT_TERM_CHECK_CODE_LINE_ID = 'commit.ownTerm'
export const RAFT_FIGURE8_ENDINGS = ['d', 'e'] as const
export type RaftFigure8Ending = (typeof RAFT_FIGURE8_ENDINGS)[number]

export const RAFT_FIGURE8_SCENARIO_NAMES = ['raft-figure-8', 'raft-figure-8-lost', 'raft-figure-8-kept'] as const

export interface RaftFigure8Run {
  readonly scenario: RaftScenario
  readonly recording: Recording<RaftNodeState>
  /**
   * A link that opens the run at the step where the leader of panel (c) counts a majority and decides whether to
   * commit.
   */
  readonly link: string
}

/** The runs for the two endings of the figure. They are identical up to panel (c). */
export type RaftFigure8RunsByEnding = Readonly<Record<RaftFigure8Ending, RaftFigure8Run>>
export type RaftFigure8RunsByCommitRule = Readonly<Record<CurrentTermCommitRuleSetting, RaftFigure8RunsByEnding>>

/**
 * Records the four runs of Figure 8.
 *
 * @param scenarios The scenarios named in `RAFT_FIGURE8_SCENARIO_NAMES`, in that order.
 */
export function recordRaftFigure8Runs(scenarios: readonly RaftScenario[]): RaftFigure8RunsByCommitRule {
  const [d, lost, e] = scenarios.map((scenario, i) => recordRun(scenario, RAFT_FIGURE8_SCENARIO_NAMES[i])) as [
    RaftFigure8Run,
    RaftFigure8Run,
    RaftFigure8Run,
  ]
  return {
    in: { d, e },
    out: {
      d: lost,
      e: recordRun({
        ...e.scenario,
        basedOn: RAFT_FIGURE8_SCENARIO_NAMES[2],
        without: [CURRENT_TERM_CHECK_CODE_LINE_ID],
      }),
    },
  }
}

function recordRun(scenario: RaftScenario, builtIn?: string): RaftFigure8Run {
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
function findFigure8PartEnd({ steps }: Recording<RaftNodeState>, part: RaftFigure8PanelLetter): number {
  const first = steps.findIndex(({ milestone }) => milestone?.id === `(${part})`)
  const next = steps.findIndex(
    ({ milestone, kind }, i) =>
      i > first && (kind === 'crash' || RAFT_FIGURE8_PANEL_LETTERS.some((part) => milestone?.id === `(${part})`)),
  )
  return next < 0 ? steps.length : next
}

export function getFrameOfRaftFigure8Panel(
  runs: RaftFigure8RunsByEnding,
  part: RaftFigure8PanelLetter,
): Frame<RaftNodeState> {
  const { recording } = runs[part === 'e' ? 'e' : 'd']
  return recording.frame(findFigure8PartEnd(recording, part))
}

/**
 * Returns the last step in which the leader counted the replicas of an entry. Only steps up to the end of panel `part`
 * count.
 */
export const findStepOfLastCommitCheck = (
  recording: Recording<RaftNodeState>,
  part: RaftFigure8PanelLetter,
): Step<RaftNodeState> | undefined =>
  recording.steps
    .slice(0, findFigure8PartEnd(recording, part))
    .findLast(({ notes }) => notes.some(({ line }) => line === 'commit.majority'))
