// A run as the engine computes it. Specs read step numbers and sentences from it instead of hard-coding them.
import type { Page } from '@playwright/test'
import type { Recording } from '../../../src/engine/record/recording.ts'
import type { Step } from '../../../src/engine/record/step.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { type AnyProtocol, getLoadedProtocol, loadProtocol } from '../../../src/narration/registry.ts'
import { locateKeySteps, stripHeadlineMarkup } from '../../../src/narration/story/keyStepClaims.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../../src/scene/caption.ts'
import { milestonesInStepRange } from '../../../src/scene/timeline/milestoneLayout.ts'
import { publicScenario, read, recorded } from '../../support/scenarios.ts'
import { expect } from './fixtures.ts'

export class RunModel {
  readonly scenario: Scenario
  readonly protocol: AnyProtocol
  readonly recording: Recording<unknown>

  constructor(scenario: Scenario) {
    this.scenario = scenario
    this.protocol = getLoadedProtocol(scenario.lab)
    this.recording = recorded(this.protocol, scenario)
  }

  get lastStep(): number {
    return this.recording.length
  }

  /** Returns the narration at a step, as plain text. During prediction, the narration must not reveal the next step. */
  narrationAt(step: number, revealsFuture = true): string {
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
    return locateKeySteps(this.recording, this.scenario.beats ?? [], true).map(({ step, definition }) => ({
      step,
      definition,
      claim: stripHeadlineMarkup(definition.claim),
    }))
  }

  /** Returns the branch that results from manual actions, such as `{ do: 'crash', node: 15, at_step: 16 }`. */
  withActions(...actions: Scenario['actions']): RunModel {
    return new RunModel({ ...this.scenario, actions: [...this.scenario.actions, ...actions] })
  }
}

const builtIn = new Map<string, RunModel>()

/**
 * Returns the model of a built-in scenario, such as `chord-join-50`. Call it inside a test, because it records the
 * whole run.
 */
export async function modelOf(name: string): Promise<RunModel> {
  await loadProtocol(name.split('-')[0])
  const model = builtIn.get(name) ?? new RunModel(publicScenario(name))
  builtIn.set(name, model)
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
