import type { ComponentType, ReactNode } from 'react'
import type { Frame } from '../engine/record/frame.ts'
import type { Scenario, ScenarioAction } from '../engine/scenario/scenario.ts'
import type { LabQuizQuestionLoader } from '../features/predict/question.ts'
import type { LabContentForWhyPanel } from '../features/why/labExplanations.ts'
import type { ProblemFieldTexts } from '../problems/definition.ts'
import type { BeliefSource } from '../scene/beliefs.ts'
import type { BuilderRules } from '../scene/builder/builderRules.ts'
import type { SharedLabViews } from '../scene/sharedLabViews.ts'
import type { StackLayerView } from '../store/layerLens.ts'
import type { LoadedRun } from '../store/session/openRun.ts'
import type { ElementSize } from '../ui/hooks/useElementSize.ts'
import type { InvariantOptions } from '../ui/invariants/invariantRows.ts'
import type { SidebarPane } from '../ui/panes/sidebarPane.ts'
import type { FigureToggle } from '../ui/stage/figureViews.tsx'
import type { TryItTabOptions } from '../ui/tryIt.ts'
import type { LabLessons } from './lesson.ts'

export interface TaskCodeEditorProps {
  readonly opened: LoadedRun
  readonly functions: readonly string[]
  /** The stored text of the editor, by function name. It outlasts a change of the run. */
  readonly typedCode?: Readonly<Record<string, string>> | undefined
  /** If set, the caller stores the text of the changed function and passes it back in `typedCode`. */
  readonly onType?: ((name: string, code: string) => void) | undefined
}

/** A menu entry for a file in `public/scenarios`. Its title and search terms come from that file. */
export interface BuiltInScenario {
  readonly name: string
  readonly title: string
  /** The heading under "More lessons" on the topic's page, if the scenario is listed there. */
  readonly group?: string
  /** Whether menus and searches omit the scenario. A link or a lecture still opens it. */
  readonly isUnlisted?: boolean
  /** Extra search terms, separated by spaces. */
  readonly keywords?: string
  /**
   * Opens the scenario in "Key steps" mode, which shows only the important steps. Without this flag, only runs of more
   * than 25 steps open in that mode.
   */
  readonly opensInKeySteps?: true
}

/** The props of a lab page, such as a comparison or an experiment. */
export interface LabPageProps {
  /** The id of the page's lab. */
  readonly lab: string
  /** The part of the URL after the page's id. This is untrusted input. */
  readonly urlState: string
  /** Stores the page's state in the URL, so that a link or a reload restores it. */
  saveUrlState(rest: string): void
  /** The two runs to compare, copied from the page's `LabPageEntry`. */
  readonly runs?: LabPageEntry['runs']
}

/** The props of the tables below the answer to a problem with own values. */
export interface WorkedTablesProps<Tables> {
  /** The problem's `worked.tables`. */
  readonly tables: Tables
  /** Changes fields of the form, for a table in which the user can choose a value. */
  onChange(texts: ProblemFieldTexts): void
}

/** A lab page that is not a step-by-step run, such as a comparison or an experiment. Its URL is `#/LAB/ID`. */
export interface LabPageEntry {
  /** The page's segment in the URL. It must differ from every scenario name. */
  readonly id: string
  readonly title: string
  /** A short description for the topic's page. */
  readonly hint: string
  /** Whether the page is a live system. Other pages cannot be embedded. */
  readonly isLive?: true
  /** Loads the page's component. If omitted, the page is a problem with own values, or shows `runs` side by side. */
  readonly load?: () => Promise<ComponentType<LabPageProps>>
  /**
   * The two runs to compare, as `/LAB/SCENARIO`. They may belong to different labs. Actions with the same `mark` value
   * in both scenarios are shown at the same time.
   */
  readonly runs?: readonly [string, string]
  /**
   * Loads the function that draws the page's thumbnail for a URL state, without text or `style` attributes. The build
   * calls it for the built-in lectures, and the page calls it for other stops.
   */
  readonly loadThumbnail?: () => Promise<(urlState: string, size: ElementSize) => ReactNode | Promise<ReactNode>>
  /**
   * Offers a file that the user opened to this page. The page reads the file itself, so there is no size limit.
   * `isHere` is true if the page is already open.
   *
   * Returns the URL state that shows the file, or undefined if the page does not handle such files. Throws an error
   * with a message for the user if the file is unreadable.
   */
  readonly urlStateForFile?: (file: File, isHere: boolean) => Promise<string | undefined>
  /** Returns the URL state that shows the user's history of reads and writes on this page. */
  readonly urlStateForHistory?: (name: string, text: string) => Promise<string>
}

/**
 * The information about a lab that is available before the lab is loaded. A new lab needs one folder with its views and
 * contents, and one entry in `registry.ts`.
 */
export interface Lab {
  readonly id: string
  readonly title: string
  /** The built-in scenario that opens with the lab. Before you change it, see `FIRST_SCENARIOS_IN_EMBEDS`. */
  readonly firstScenario: string
  /** Loads the lists of the lab's scenarios and pages. */
  loadContents(): Promise<LabContents>
  /** Loads the components that show a run of the lab. */
  load(): Promise<LabViews>
  /**
   * Loads the views that show a single layer of this lab's runs. Each view reuses the figure of another lab, such as
   * the Chord ring for the Chord layer.
   */
  loadLenses?(): Promise<readonly StackLayerView[]>
}

/** The scenarios and pages of a lab. */
export interface LabContents {
  readonly scenarios: readonly Pick<BuiltInScenario, 'name' | 'group' | 'isUnlisted'>[]
  /** The pages that are not runs. */
  readonly pages: readonly LabPageEntry[]
  /** By the ID of a page with own values, loads the component that draws the `worked.tables` of its problems. */
  readonly workedTables?: Readonly<Record<string, () => Promise<ComponentType<WorkedTablesProps<never>>>>>
  /** The file in `public/scenarios` that is the template for a user's new scenario. */
  readonly blankScenario: string
  /**
   * Whether a text file that is dropped on the page opens in this lab. If so, the lab's views must define
   * `createTextScenario`.
   */
  readonly readsText?: true
}

/** The part of `LabContents` that a lab's `contents.ts` exports. The scenarios come from `catalog.ts`. */
export interface LabContentsDefinition extends Omit<LabContents, 'scenarios'> {
  /** The description of the lab's Experiments page. Omit it if the lab has no experiments. */
  readonly experimentsHint?: string
}

export interface LabWithContents extends Lab, LabContents {
  readonly scenarios: readonly BuiltInScenario[]
}

/** A lab-specific command that the command palette offers while a run of the lab is open. */
export interface LabCommand {
  readonly id: string
  readonly title: string
  /** The section of the command palette. By default, the command is listed with the actions. */
  readonly group?: 'view'
  run(): void
  enabled(): boolean
}

/** A button that repairs a stuck run. */
export interface StuckRunRepairButton {
  /** The question that the repair answers. */
  readonly question: string
  /** The ID or the kind of the outcome value that answers the question. */
  readonly measure: string
  readonly label: string
  run(): void
}

/** If a scenario cannot be opened because its code has an error, the page shows this valid scenario in its place. */
export interface FallbackScenarioForCodeError {
  readonly scenario: Scenario
  /** Opens the editor with the code that has the error. Call it once `scenario` is open. */
  showEditor(): void
}

/** The components and settings that a lab provides for showing a run. */
export interface LabViews<State = unknown, Config = unknown, Action extends ScenarioAction = ScenarioAction>
  extends LabContentForWhyPanel<State, Config>,
    LabQuizQuestionLoader<Config>,
    InvariantOptions<State, Config>,
    SharedLabViews<State, Config> {
  /** The figure. It also provides the actions beside the narration. */
  readonly Stage: ComponentType
  /** The beliefs of the lab's nodes, for the card beside the figure and the first tab of the State panel. */
  readonly beliefs?: BeliefSource<State, Config>
  /** The pace and the sentences of "Build your own". */
  readonly builder?: BuilderRules<State, Config, Action>
  /** Lists the toggles of the figure that a key step's `show` can switch on or off. */
  listToggles?(scenario: Scenario<Config>): readonly FigureToggle[]
  /** The content of the header's Settings menu. Presenter mode shows the controls outside `SecondarySettings`. */
  readonly Parameters: ComponentType
  /** Settings for the side-by-side comparison, where a run has half the space and no sidebar. */
  readonly compareView?: {
    /** The layers that differ from their defaults, by name. */
    readonly toggles?: Readonly<Record<string, boolean>>
    /** Controls for the parameters that the user would otherwise set in the side panel. */
    readonly Sliders?: ComponentType
    /** Replaces `Parameters`, if they would repeat the sliders. */
    readonly Parameters?: ComponentType
  }
  /** The one or two parameters that the lesson invites users to change. They appear first in the Settings menu. */
  readonly QuickSettings?: ComponentType
  readonly lessons?: LabLessons<LoadedRun<State, Config, Action>>

  /** Edits the functions that a lecture's task names in `functions`. */
  readonly TaskCodeEditor?: ComponentType<TaskCodeEditorProps>
  /** Further controls in the panel of a lecture's task. */
  readonly TaskControls?: ComponentType<{ readonly opened: LoadedRun<State, Config, Action> }>
  readonly tryIt?: TryItTabOptions
  /**
   * Returns a button that fixes a stuck run by changing the scenario's settings. If it returns one, this button is
   * shown instead of the fix that the protocol suggests.
   */
  readonly remedy?: (opened: LoadedRun<State, Config, Action>) => StuckRunRepairButton | undefined
  /** A screen that replaces the stage, the sidebar and the timeline at step 0 of some runs. */
  readonly intro?: {
    isFor(opened: LoadedRun<State, Config, Action>): boolean
    readonly Screen: ComponentType<{ readonly topicLine: ReactNode }>
  }
  /** A code editor beside the figure. Presenter mode hides the editor and its button. */
  readonly editor?: {
    /**
     * The editor itself. It is placed in the page's CSS grid, and its style sheet rearranges that grid while it is
     * open.
     */
    readonly Panel: ComponentType
    /** Appears beside the topic line. */
    readonly OpenButton: ComponentType
  }
  /**
   * Lets the user fix an invalid scenario in the lab's code editor. This applies only if all validation errors are in
   * the field `path`, which holds the code.
   */
  readonly refusedCode?: {
    readonly path: string
    prepare(refused: Scenario<Config, Action>): Promise<FallbackScenarioForCodeError | undefined>
  }
  /**
   * Returns a short explanation of why a property is violated, which appears below the narration. Define it if the
   * lab's figure does not make the violation visible.
   */
  readonly describeViolation?: (property: string, frame: Frame<State>) => string | undefined
  /**
   * Returns true while the editor contains changes that have not been run. The notice below the narration then does not
   * report violations, because they belong to the old code.
   */
  readonly useHidesVerdicts?: () => boolean
  /** Draws the plain parts of a sentence. By default, only glossary terms are marked. */
  readonly SentenceText?: ComponentType<{ text: string }>
  /** The panes of the side panel. All except Code and Invariants are tabs of the State panel. */
  readonly panes: readonly SidebarPane<Config, Action>[]
  /**
   * Creates a scenario that uses the user's text as its input.
   * @param current the open scenario, if it belongs to this lab. Everything except its input is kept.
   * @param isBuiltIn whether `current` is an unedited built-in scenario.
   */
  createTextScenario?(
    name: string,
    text: string,
    current: Scenario<Config, Action> | undefined,
    isBuiltIn: boolean,
  ): Scenario
  /** The legend entries for the shapes that only this lab draws. The help dialog shows them. */
  readonly legend: readonly LegendEntry[]
  /** Extra commands for the command palette, in display order. */
  readonly commands?: readonly LabCommand[]
}

/**
 * Type-checks a lab's views with the lab's own `State` and `Config`, and then erases these types so that the page can
 * treat all labs alike. The cast is safe, because the page gives the views only runs of their own lab.
 */
export const defineLabViews = <State, Config, Action extends ScenarioAction = ScenarioAction>(
  views: LabViews<State, Config, Action>,
) => views as LabViews

/** A shape in the figure and its meaning. */
export interface LegendEntry {
  /** SVG content for an area of 64 by 32. */
  readonly drawing: ReactNode
  readonly name: string
  readonly meaning: string
}

export interface LabThumbnailProps<State = unknown, Config = unknown> extends ElementSize {
  readonly frame: Frame<State>
  readonly config: Config
  /** The `show` field of the key step, if the frame belongs to one. */
  readonly show?: Readonly<Record<string, boolean>> | undefined
}

/** A small drawing of a frame without text, for lecture pages and topic pages. */
export interface LabThumbnail<State = unknown, Config = unknown> {
  readonly lab: string
  /**
   * Draws the frame as an SVG of the given size. It must not use `style` attributes, which the content security policy
   * forbids.
   */
  readonly Drawing: ComponentType<LabThumbnailProps<State, Config>>
}
