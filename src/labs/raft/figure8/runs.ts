import type { Frame } from '../../../engine/record/frame.ts'
import { Recorder } from '../../../engine/record/recorder.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { raftProtocol } from '../../../protocols/raft/protocol.ts'
import type { RaftState } from '../../../protocols/raft/state.ts'
import { formatLink } from '../../../store/link.ts'
import { type Line, PARTS, type Part } from './address.ts'

export const OWN_TERM = 'commit.ownTerm'
export const ENDINGS = ['d', 'e'] as const
export type Ending = (typeof ENDINGS)[number]

export const FILES = ['raft-figure-8', 'raft-figure-8-lost', 'raft-figure-8-kept'] as const

export interface Run {
  readonly scenario: Scenario
  readonly recording: Recording<RaftState>
  /**
   * A link that opens the run at the step where the leader of panel (c) counts a majority and decides whether to
   * commit.
   */
  readonly link: string
}

/** The runs for the two endings of the figure. They are identical up to panel (c). */
export type Story = Readonly<Record<Ending, Run>>
export type Stories = Readonly<Record<Line, Story>>

/** @param scenarios The scenarios named in `FIGURE8_SCENARIOS`, in that order. */
export function storiesOf(scenarios: readonly Scenario[]): Stories {
  const [d, lost, e] = scenarios.map((scenario, i) => runOf(scenario, FILES[i])) as [Run, Run, Run]
  return {
    in: { d, e },
    out: { d: lost, e: runOf({ ...e.scenario, basedOn: FILES[2], without: [OWN_TERM] }) },
  }
}

function runOf(scenario: Scenario, builtIn?: string): Run {
  const recorder = new Recorder(raftProtocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { recording } = recorder
  const tree = { branches: [{ origin: undefined }] }
  const path = formatLink({
    source: { builtIn },
    scenario,
    tree,
    branch: 0,
    cursor: countingStep(recording, 'c')?.index ?? 0,
    recording,
  })
  return { scenario, recording, link: `#${path}` }
}

/**
 * Returns the cursor at which a part ends. The paper shows each part just before the next part begins or its leader
 * crashes.
 */
export function endOf({ steps }: Recording<RaftState>, part: Part): number {
  const first = steps.findIndex(({ milestone }) => milestone?.id === `(${part})`)
  const next = steps.findIndex(
    ({ milestone, kind }, i) => i > first && (kind === 'crash' || PARTS.some((one) => milestone?.id === `(${one})`)),
  )
  return next < 0 ? steps.length : next
}

export function frameOf(story: Story, part: Part): Frame<RaftState> {
  const { recording } = story[part === 'e' ? 'e' : 'd']
  return recording.frame(endOf(recording, part))
}

/** Returns the last step in which the leader counted replicas, up to the end of the given part. */
export const countingStep = (recording: Recording<RaftState>, part: Part): Step<RaftState> | undefined =>
  recording.steps
    .slice(0, endOf(recording, part))
    .findLast(({ notes }) => notes.some(({ line }) => line === 'commit.majority'))
