import type { Frame } from '../../../../src/engine/record/frame.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Step } from '../../../../src/engine/record/step.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { jobDataKindOf } from '../../../../src/labs/mapreduce/layout/columnWidths.ts'
import { type JobFigureAtStep, layOutJobFigureAtStep } from '../../../../src/labs/mapreduce/layout/jobFrameLayout.ts'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { currentJobFocus } from '../../../../src/labs/mapreduce/model/jobPhase.ts'
import {
  buildJobViewModel,
  countJobTasks,
  type JobViewModel,
} from '../../../../src/labs/mapreduce/model/jobViewModel.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import type { MapReduceConfig } from '../../../../src/protocols/mapreduce/config.ts'
import type { MapReduceMessage } from '../../../../src/protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../../src/protocols/mapreduce/state.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

export interface RecordedJob {
  readonly scenario: Scenario
  readonly config: MapReduceConfig
  readonly recording: Recording<MapReduceState>
}

const jobsByName = new Map<string, RecordedJob>()

/** Returns a built-in scenario. Its run is recorded when a test first needs the recording. */
export function runOf(name: string): RecordedJob {
  let found = jobsByName.get(name)
  if (found === undefined) {
    const scenario = publicScenario(name)
    let recording: RecordedJob['recording'] | undefined
    found = {
      scenario,
      config: scenario.config as MapReduceConfig,
      get recording() {
        recording ??= recordJob(scenario).recording
        return recording
      },
    }
    jobsByName.set(name, found)
  }
  return found
}

export function recordJob(scenario: Scenario): RecordedJob {
  const recording = recorded(getLoadedProtocol(scenario.lab), scenario) as Recording<MapReduceState>
  return { scenario, config: scenario.config as MapReduceConfig, recording }
}

export function jobViewModelAt({ recording, config }: RecordedJob, cursor: number): JobViewModel {
  const frame = recording.frame(cursor) as Frame<unknown>
  return buildJobViewModel(frame, config)
}

/** Returns the layout of a frame on a stage of the given size, as the page computes it. */
export function jobLayoutAt(
  recorded: RecordedJob,
  cursor: number,
  size = { width: 1008, height: 564 },
  { zoom = 1, hasNodes = true, markedKey = undefined as string | undefined } = {},
): JobFigureAtStep {
  const { recording, config } = recorded
  const frame = recording.frame(cursor)
  const viewModel = jobViewModelAt(recorded, cursor)
  const job = {
    ...countJobTasks(frame, config),
    keys: jobViewModelAt(recorded, recording.length).reduces.map(({ rows }) => rows.length),
    content: jobDataKindOf(config),
    hasCombiner: viewModel.shape.combiner,
    hasNodes,
  }
  const layout = layOutJobFigure(size, zoom, job, currentJobFocus(viewModel))
  const marked = markedKey === undefined ? undefined : { word: markedKey, isNarrated: false }
  return layOutJobFigureAtStep(frame, viewModel, layout, undefined, { marked })
}

/** Returns the first step that matches. Throws if there is none. */
export function stepWhere({ recording }: RecordedJob, matches: (step: Step<MapReduceState>) => boolean): number {
  const step = recording.steps.find(matches)
  if (step === undefined) throw new Error('There is no such step')
  return step.index
}

/** Returns the first step at which a matching message of this kind arrives. */
export function arrivalStep<K extends MapReduceMessage['kind']>(
  recorded: RecordedJob,
  kind: K,
  matches: (message: Extract<MapReduceMessage, { kind: K }>) => boolean = () => true,
): number {
  return stepWhere(recorded, (step) => {
    const message = step.input as MapReduceMessage
    return step.kind === 'message' && message.kind === kind && matches(message as never)
  })
}

export function milestoneStep(recorded: RecordedJob, id: string): number {
  return stepWhere(recorded, (step) => step.milestone?.id === id)
}
