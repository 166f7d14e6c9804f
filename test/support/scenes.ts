import { Frame } from '../../src/engine/record/frame.ts'
import { Recording } from '../../src/engine/record/recording.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { getDisplayedStepDetails } from '../../src/scene/frameFocus.ts'
import type { SceneInput } from '../../src/scene/sceneInput.ts'
import { rewindRunToShowMessageInFlight } from '../../src/store/player/keyStepDisplay.ts'
import { keyStepsOfRun } from '../../src/store/player/keySteps.ts'
import { describeRunForScene } from '../../src/store/player/sceneOfRun.ts'
import { BranchTree } from '../../src/store/session/branchTree.ts'
import type { LoadedRun } from '../../src/store/session/openRun.ts'
import type { FigureToggle } from '../../src/ui/stage/figureViews.tsx'
import { recorded } from './scenarios.ts'

/** The stage on a laptop, on a phone, and on a full HD projector. */
export const AREAS = {
  desktop: { box: { width: 1366, height: 500 }, textScale: 1, maxTextScale: 1 },
  phone: { box: { width: 390, height: 480 }, textScale: 1, maxTextScale: 1 },
  presenter: { box: { width: 1920, height: 760 }, textScale: 2.08, maxTextScale: 2.1 },
}

/** Records a scenario, and returns its run as the page opens it. */
export function loadRunOf(scenario: Scenario): LoadedRun {
  const protocol = getLoadedProtocol(scenario.lab)
  const recording = recorded(protocol, scenario)
  return {
    source: { builtIn: undefined },
    protocol,
    scenario,
    tree: BranchTree.of(protocol, scenario),
    branch: 0,
    cursor: 0,
    listing: protocol.listing(scenario),
    recording,
    length: recording.length,
    isRecording: false,
    frame: recording.frame(0),
  }
}

/** Returns the input of the scene at each key step of a scenario. */
export function listSceneInputs(
  scenario: Scenario,
  toggleOptions: readonly FigureToggle[],
  area = AREAS.desktop,
): SceneInput<never, never>[] {
  const opened = loadRunOf(scenario)
  const defaults = Object.fromEntries(toggleOptions.map(({ name, on }) => [name, on]))
  return keyStepsOfRun(opened).map(({ step, definition }) => {
    const atStep = { ...opened, cursor: step, frame: opened.recording.frame(step) }
    const run = definition.in_flight ? rewindRunToShowMessageInFlight(atStep) : atStep
    return {
      ...describeRunForScene(run, { steppingMode: 'keySteps', targetStep: undefined, targetKeyStep: undefined }),
      ...area,
      canEdit: true,
      canInspect: area.maxTextScale === 1,
      canBuild: false,
      canExplore: true,
      chosen: undefined,
      selected: getDisplayedStepDetails(run.frame).nodes[0],
      toggles: { ...defaults, ...definition.show },
    }
  })
}

function simplify(key: string, value: unknown): unknown {
  if (value instanceof Frame || value instanceof Recording || key === 'config' || key === 'toggles') return undefined
  if (value instanceof Map) return Object.fromEntries(value)
  if (value instanceof Set) return [...value]
  return typeof value === 'number' ? Math.round(100 * value) / 100 : value
}

const MAX_LINE_LENGTH = 200

function formatValue(value: unknown, indent: string): string {
  const line = JSON.stringify(value).replace(/"(\w+)":/g, '$1:')
  if (line.length <= MAX_LINE_LENGTH || typeof value !== 'object') return line
  const entries = Object.entries(value).map(([key, item]) => `\n${indent}${key}: ${formatValue(item, `${indent}  `)}`)
  return entries.join('')
}

/** Prints a scene for a snapshot, with about one mark per line. The run and its settings are left out. */
export const formatScene = (scene: object): string =>
  `${formatValue(JSON.parse(JSON.stringify(scene, simplify)), '')
    .replace(/ +$/gm, '')
    .trim()}\n`
