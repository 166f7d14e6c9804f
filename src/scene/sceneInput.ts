import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { Recording } from '../engine/record/recording.ts'
import type { KeyStepSubjects, ScenarioAction } from '../engine/scenario/scenario.ts'
import type { AnyProtocol, UserChange } from '../narration/story/labStory.ts'
import type { FigureArea, Size } from './graphics/figureSpace.ts'

/** A key step without its wording. */
export interface SceneKeyStep {
  readonly step: number
  readonly subjects: KeyStepSubjects
  /** Whether the lab's story chose the key step, and no author wrote it. */
  readonly isDerived: boolean
  /** Whether it is the story's conclusion, which is about the whole run. */
  readonly isConclusion: boolean
  /**
   * Whether it asks a question. The figure then shows the state, but none of its own conclusions from that state, such
   * as a data race or the place where a lookup will end.
   */
  readonly isQuestion: boolean
  /** The paths in the run's result that its checks read. */
  readonly checkedPaths: readonly string[]
}

/** The things that the page lets the user do. */
export interface Permissions {
  /** Whether the user can change the run through this figure, with its menus and by dragging. */
  readonly canEdit: boolean
  /** Whether one click on the background may add something. In a lesson, that would change the run by accident. */
  readonly canBuild: boolean
  /** Whether the user can work with small controls and long details, such as zoom buttons, links and forms. */
  readonly canInspect: boolean
  /** Whether the user can go beyond what the screen asks for, with further settings, summaries and explanations. */
  readonly canExplore: boolean
}

/** Everything that a scene depends on. It has no sentence and no mode of the page. */
export interface SceneInput<
  State = unknown,
  Config = unknown,
  Toggle extends string = string,
  Action extends ScenarioAction = ScenarioAction,
> extends FigureArea,
    Permissions {
  readonly frame: Frame<State>
  /** The whole run, so that a layout can reserve space for later steps. */
  readonly recording: Recording<State>
  /** The protocol that was recorded. For one layer of a larger system, it is not the lab's own protocol. */
  readonly protocol?: AnyProtocol
  readonly config: Config
  /** The script, including the user's actions. */
  readonly actions: readonly Action[]
  /** At the end of the run, the user's actions that took effect, except for waiting. Otherwise empty. */
  readonly userChanges: readonly UserChange[]
  /** The run's key steps. Undefined while the user steps through all messages. */
  readonly keySteps: readonly SceneKeyStep[] | undefined
  /** The key step on screen or, during an animation, the key step that the animation leads to. */
  readonly keyStep: SceneKeyStep | undefined
  /**
   * In a lecture's stop with a question, the toggles that each screen sets. A layout reserves space for all of them, so
   * that the drawing stays in place.
   */
  readonly togglesAroundQuestion?: readonly Readonly<Record<string, boolean>>[] | undefined
  /** The subjects of the user's task. They outlast the user's changes to the run. */
  readonly taskSubjects: KeyStepSubjects | undefined
  /** Whether the figure is animating toward a key step, or shows an unsettled system on the clock. */
  readonly isAnimating: boolean
  /** Whether the cursor is at the last step of a complete run. */
  readonly isAtEnd: boolean
  /** Whether the sentence is the run's conclusion. */
  readonly isOutcome: boolean
  /** The node that the user has selected. */
  readonly chosen: Address | undefined
  /** The node in the inspector: the user's selection, or else the first node of the current event. */
  readonly selected: Address | undefined
  readonly toggles: Readonly<Record<Toggle, boolean>>
}

/** Returns the input for a still picture of a frame, such as a thumbnail. */
export const createStillSceneInput = <State, Config, Toggle extends string>(
  frame: Frame<State>,
  config: Config,
  box: Size,
  toggles: Readonly<Record<Toggle, boolean>>,
): SceneInput<State, Config, Toggle, never> => ({
  frame,
  recording: frame.recording as Recording<State>,
  config,
  box,
  toggles,
  actions: [],
  userChanges: [],
  textScale: 1,
  maxTextScale: 1,
  keySteps: undefined,
  keyStep: undefined,
  taskSubjects: undefined,
  chosen: undefined,
  selected: undefined,
  isAnimating: false,
  isAtEnd: false,
  isOutcome: false,
  canEdit: false,
  canBuild: false,
  canInspect: false,
  canExplore: true,
})
