// A run as the engine computes it. Specs read step numbers and sentences from it instead of hard-coding them.
import type { Page } from '@playwright/test'
import type { Recording } from '../../../src/engine/record/recording.ts'
import type { Step } from '../../../src/engine/record/step.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { actionsBeforeStep, markScenarioChangedAtStep, type Scenario } from '../../../src/engine/scenario/scenario.ts'
import { type AnyProtocol, getLoadedProtocol, loadProtocol } from '../../../src/narration/registry.ts'
import { findFirstOutdatedStep } from '../../../src/narration/story/editDescription.ts'
import { explainRecordedRun } from '../../../src/narration/story/explainRun.ts'
import { createFinishedRun } from '../../../src/narration/story/finishedRun.ts'
import { locateKeySteps, stripHeadlineMarkup } from '../../../src/narration/story/keyStepClaims.ts'
import { withEssentialKeySteps } from '../../../src/narration/story/tellStory.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../../src/scene/caption.ts'
import { milestonesInStepRange } from '../../../src/scene/timeline/milestoneLayout.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS } from '../../../src/store/player/keySteps.ts'
import { publicScenario, read, recorded } from '../../support/scenarios.ts'
import { expect } from './fixtures.ts'

export class RunModel {
  readonly scenario: Scenario
  readonly protocol: AnyProtocol
  readonly recording: Recording<unknown>
  /** The built-in scenario that the run is based on, if any. */
  readonly builtIn: Scenario | undefined

  constructor(scenario: Scenario, builtIn = scenario.basedOn ? publicScenario(scenario.basedOn) : undefined) {
    this.scenario = scenario
    this.builtIn = builtIn
    this.protocol = getLoadedProtocol(scenario.lab)
    this.recording = recorded(this.protocol, scenario)
  }

  get lastStep(): number {
    return this.recording.length
  }

  /** The run as its lab's story reads it. */
  get finishedRun() {
    return createFinishedRun(this.protocol, this.scenario, this.recording, this.builtIn)
  }

  /** The key steps and the conclusion, as `clusterscope explain` prints them. */
  get explanation() {
    return explainRecordedRun(this.protocol, this.scenario, this.recording, this.builtIn)
  }

  /** Whether the conclusion replaces the narration of the last step. It does in a run that no author has described. */
  private get endsWithConclusion(): boolean {
    const { scenario, builtIn, lastStep } = this
    if (scenario.goal !== undefined || lastStep === 0) return false
    if (scenario.beats?.length) return findFirstOutdatedStep(scenario, builtIn) <= lastStep
    return scenario !== builtIn || lastStep > KEY_STEPS_MODE_THRESHOLD_STEPS
  }

  /**
   * Returns the narration at a step in All messages mode, as plain text. During prediction, the narration must not
   * reveal the next step.
   */
  narrationAt(step: number, revealsFuture = true): string {
    if (step === this.lastStep && revealsFuture && this.endsWithConclusion) return this.explanation.conclusion
    return sentenceToText(
      narrationForFrame(
        this.recording.frame(step, revealsFuture),
        this.protocol,
        narrationBeforeFirstStep(this.scenario),
      ),
    )
  }

  /** Returns a milestone by its ID, such as `adopt(58, 50)`. The second occurrence is `adopt(58, 50) #2`. */
  milestone(id: string) {
    const all = milestonesInStepRange(this.recording.milestones, { first: 0, last: this.lastStep })
    const found = all.find((milestone) => milestone.id === id)
    if (found === undefined) throw new Error(`No milestone ${id} among: ${all.map((item) => item.id).join('; ')}`)
    return found
  }

  stepOf(milestoneId: string): number {
    return this.milestone(milestoneId).step
  }

  /** Returns the number of the first step that satisfies `matches`. */
  findStep(matches: (step: Step<unknown>) => boolean): number {
    const found = this.recording.steps.find(matches)
    if (found === undefined) throw new Error(`No step satisfies ${String(matches)}`)
    return found.index
  }

  /** The key steps in order, each with its claim as plain text. */
  get keySteps() {
    const written = locateKeySteps(this.recording, this.scenario.beats ?? [], true)
    return withEssentialKeySteps(this.protocol, this.recording, written).map(({ step, definition }) => ({
      step,
      definition,
      claim: stripHeadlineMarkup(definition.claim),
    }))
  }

  /**
   * Returns the branch that results from manual actions, such as `{ do: 'crash', node: 15, at_step: 16 }`. As on the
   * page, an action discards the manual actions after its step, and the run goes on until the consequence shows.
   */
  withActions(...actions: Scenario['actions']): RunModel {
    const changed = this.appendActions(actions)
    const { scenario, protocol, lastStep } = changed
    if (scenario.goal !== undefined || scenario.until_ms !== undefined) return changed
    const seconds = protocol.story?.secondsUntilConsequence?.(changed.finishedRun)
    return seconds === undefined ? changed : changed.appendActions([{ do: 'advance', seconds, at_step: lastStep }])
  }

  private appendActions(actions: Scenario['actions']): RunModel {
    const step = actions[0]?.at_step ?? this.lastStep
    const scenario = { ...this.scenario, actions: [...actionsBeforeStep(this.scenario, step), ...actions] }
    return new RunModel(markScenarioChangedAtStep(scenario, step + 1), this.builtIn)
  }
}

const modelsByName = new Map<string, RunModel>()

/**
 * Returns the model of a built-in scenario, such as `chord-join-50`. Call it inside a test, because it records the
 * whole run.
 */
export async function modelOf(name: string): Promise<RunModel> {
  await loadProtocol(name.split('-')[0])
  const scenario = publicScenario(name)
  const model = modelsByName.get(name) ?? new RunModel(scenario, scenario)
  modelsByName.set(name, model)
  return model
}

/** Returns the hash of a built-in scenario's result. */
export async function hashOf(name: string): Promise<string> {
  await loadProtocol(name.split('-')[0])
  const scenario = publicScenario(name)
  return simulate(getLoadedProtocol(scenario.lab), scenario).hash
}

/** Returns the label of an invariant, given its name in scenario files. */
export function labelOf({ protocol }: RunModel, invariant: string): string {
  const found = protocol.suite.properties.find(({ name }) => name === invariant)
  if (found === undefined) throw new Error(`No invariant is named ${invariant}`)
  return found.label
}

/** Returns the model of a scenario document, such as an exported file. */
export async function modelOfDocument(document: Record<string, unknown>): Promise<RunModel> {
  await loadProtocol(String(document.lab))
  return new RunModel(read(document))
}

/**
 * Locates the narration for screen readers. The visible narration shortens long words, so it can differ from the model.
 */
export const plainNarration = (page: Pick<Page, 'locator'>) => page.locator('[data-testid="narration"] + p')

/** Expects that the page is at `step` and shows the model's narration of it. */
export async function expectNarration(page: Pick<Page, 'locator'>, model: RunModel, step: number) {
  await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
  await expect(plainNarration(page)).toHaveText(model.narrationAt(step))
}
