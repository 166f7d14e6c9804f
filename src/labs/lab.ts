import type { ComponentType, ReactNode } from 'react'
import type { Frame } from '../engine/record/frame.ts'
import type { CheckableRunValues } from '../engine/run/runFacts.ts'
import type { Scenario, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import type { LabQuizQuestions } from '../features/predict/question.ts'
import type { LabExplanations } from '../features/why/labExplanations.ts'
import type { TimelineLaneProvider } from '../scene/timeline/spaceTimeLayout.ts'
import type { ProtocolLayerView } from '../store/layerLens.ts'
import type { LoadedRun } from '../store/session/openRun.ts'
import type { SidebarPane } from '../ui/panes/sidebarPane.ts'
import type { TryItTabOptions } from '../ui/tryIt.ts'
import type { LabLessons } from './lesson.ts'

/** A built-in scenario: a file in `public/scenarios`. */
export interface BuiltInScenario {
  readonly name: string
  readonly title: string
  /** The heading in the scenario picker. Consecutive scenarios with the same group share one heading. */
  readonly group?: string
  /** Extra search terms for the command palette, separated by spaces. */
  readonly keywords?: string
  /** Opens in key steps even if the run is short. A run of more than 25 steps always does. */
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

/** A key step on a lab page: a state of the page at which a lecture stops, and one claim about that state. */
export interface LabPageKeyStep extends Omit<ScenarioKeyStep, 'at'> {
  /** The page's state, encoded as the page writes it to the URL. */
  readonly rest: string
}

/** The key steps of a lab page, with the functions that check and preview them. */
export interface LabPageKeySteps {
  readonly beats: readonly LabPageKeyStep[]
  /**
   * Computes the page's results for a URL state, using the page's own code. The claims are checked against these
   * results.
   */
  facts(rest: string): Promise<CheckableRunValues>
  /** Draws a thumbnail of the page for a URL state, without text or `style` attributes. Called at build time. */
  draw(rest: string, size: { readonly width: number; readonly height: number }): Promise<ReactNode>
}

/** A lab page that is not a step-by-step run, such as a comparison or an experiment. Its URL is `#/LAB/ID`. */
export interface LabPageEntry {
  /** The page's segment in the URL. It must differ from every scenario name. */
  readonly id: string
  readonly title: string
  /** A short description for the scenario picker. */
  readonly hint: string
  /** Loads the page's component. If omitted, the page shows `runs` side by side. */
  readonly load?: () => Promise<ComponentType<LabPageProps>>
  /**
   * The two runs to compare, as `/LAB/SCENARIO`. They may belong to different labs. They are aligned at the actions
   * that have the same `mark`.
   */
  readonly runs?: readonly [string, string]
  /** Loads the page's key steps, if a lecture stops at this page. */
  readonly loadKeySteps?: () => Promise<LabPageKeySteps>
  /**
   * Lets the page read a file of any size itself, and returns the URL state that shows the file. Returns undefined if
   * the page does not handle the file. Throws an error with a message for the user if the file is unreadable. `isHere`
   * is true if the page is already open.
   */
  readonly urlStateForFile?: (file: File, isHere: boolean) => Promise<string | undefined>
  /** Returns the URL state that shows the user's text on this page, or undefined if the page cannot show the text. */
  readonly urlStateForText?: (name: string, text: string) => Promise<string | undefined>
}

/**
 * The information about a lab that is available before the lab is loaded. A new lab needs one folder with its views and
 * contents, and one entry in `registry.ts`.
 */
export interface Lab {
  readonly id: string
  readonly title: string
  /** The built-in scenario that opens with the lab. */
  readonly firstScenario: string
  /** Loads the lists of the lab's scenarios and pages. */
  loadContents(): Promise<LabContents>
  /** Loads the components that show a run of the lab. */
  load(): Promise<LabViews>
  /** Loads the lenses, which show one layer of this lab's runs with the views of another lab. */
  loadLenses?(): Promise<readonly ProtocolLayerView[]>
}

/** The scenarios and pages of a lab. */
export interface LabContents {
  readonly scenarios: readonly BuiltInScenario[]
  /** The pages that are not runs, in the order of the scenario picker. */
  readonly pages: readonly LabPageEntry[]
  /** The file in `public/scenarios` that is the template for a user's new scenario. */
  readonly blankScenario: string
  /**
   * The scenario that an embed shows if its URL names only the lab. Set it if the lab was released with a different
   * `firstScenario`.
   */
  readonly firstInEmbed?: string
  /**
   * Whether a text file that is dropped on the page opens in this lab. If so, the lab's views must define
   * `createTextScenario`.
   */
  readonly readsText?: true
}

export type LabWithContents = Lab & LabContents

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
export interface StuckRunFix {
  readonly label: string
  run(): void
}

/** The components and settings that a lab provides for showing a run. */
export interface LabViews extends LabExplanations, LabQuizQuestions, TimelineLaneProvider {
  /** The figure with its actions and layer switches, shown below the narration. */
  readonly Stage: ComponentType
  /** The content of the header's Settings menu. On a narrow screen it is a pane. */
  readonly Parameters: ComponentType
  /** Settings for the side-by-side comparison, where a run has half the space and no sidebar. */
  readonly compareView?: {
    /** The layers whose visibility differs from the default. */
    readonly layers?: Readonly<Record<string, boolean>>
    /** Controls for the parameters that the user would otherwise set in the sidebar. */
    readonly Sliders?: ComponentType
  }
  /** The one or two parameters that the lesson invites users to change. They appear above the sidebar's tabs. */
  readonly QuickSettings?: ComponentType
  readonly lessons?: LabLessons
  /** Whether operations stay open in a healthy run, as Mesos's agents and running tasks do. The summary omits them. */
  readonly hasOpenEndedOperations?: true
  readonly tryIt?: TryItTabOptions
  /** A remedy for a stuck run that changes its settings. It replaces the remedy that the protocol offers. */
  readonly remedy?: (opened: LoadedRun) => StuckRunFix | undefined
  /** A screen that replaces the stage, the sidebar and the timeline at step 0 of some runs. */
  readonly intro?: {
    isFor(opened: LoadedRun): boolean
    readonly Screen: ComponentType<{ readonly topicLine: ReactNode }>
  }
  /**
   * Returns a clause that explains a property violation, for a lab whose figure does not show the violation. It appears
   * below the narration.
   */
  readonly describeViolation?: (property: string, frame: Frame<unknown>) => string | undefined
  /** The sidebar's panes from top to bottom. On a narrow screen they become tabs. */
  readonly panes: readonly SidebarPane[]
  /**
   * Creates a scenario that uses the user's text as its input.
   * @param current the open scenario, if it belongs to this lab. Everything except its input is kept.
   * @param isBuiltIn whether `current` is an unedited built-in scenario.
   */
  createTextScenario?(name: string, text: string, current: Scenario | undefined, isBuiltIn: boolean): Scenario
  /** The legend entries for the shapes that only this lab draws. The help dialog shows them. */
  readonly legend: readonly LegendEntry[]
  /** Extra commands for the command palette, in display order. */
  readonly commands?: readonly LabCommand[]
}

/** A shape in the figure and its meaning. */
export interface LegendEntry {
  /** SVG content for an area of 64 by 32. */
  readonly drawing: ReactNode
  readonly name: string
  readonly meaning: string
}

export interface LabThumbnailProps<State = unknown, Config = unknown> {
  readonly frame: Frame<State>
  readonly config: Config
  readonly width: number
  readonly height: number
}

/** A small drawing of a frame without text, for lecture pages and the scenario picker. It is rendered at build time. */
export interface LabThumbnail<State = unknown, Config = unknown> {
  readonly lab: string
  /**
   * Draws the frame as an SVG of the given size. It must not use `style` attributes, which the content security policy
   * forbids.
   */
  readonly Drawing: ComponentType<LabThumbnailProps<State, Config>>
}
