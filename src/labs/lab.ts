import type { ComponentType, ReactNode } from 'react'
import type { Frame } from '../engine/record/frame.ts'
import type { Facts } from '../engine/run/claim.ts'
import type { Beat, Scenario } from '../engine/scenario/scenario.ts'
import type { Asker } from '../scene/predict/question.ts'
import type { LaneSource } from '../scene/spaceTime.ts'
import type { Lens } from '../store/lens.ts'
import type { Opened } from '../store/opened.ts'
import type { PaneId } from '../store/paneId.ts'
import type { Explaining } from '../ui/why/explaining.ts'
import type { Lessons } from './lesson.ts'

/** A built-in scenario: a file in `public/scenarios`. */
export interface BuiltIn {
  readonly name: string
  readonly title: string
  /** A heading of the picker that it stands under, with those before and after it that have the same one. */
  readonly group?: string
  /** Words that the palette finds it by besides those of its title, with spaces between them. */
  readonly keywords?: string
  /** Opens in key steps even if the run is short. A run of more than 25 steps always does. */
  readonly opensInKeySteps?: true
}

/** What the page of a lab is given. */
export interface PageProps {
  /** The lab that it belongs to. */
  readonly lab: string
  /** What the address says after the page's own word; untrusted. */
  readonly rest: string
  /** Keeps in the address what the page shows, so that a link or a reload shows the same. */
  keep(rest: string): void
  /** Those of its entry. */
  readonly runs?: PageEntry['runs']
}

/** A moment that a lecture stops at on a page: values of the page, and one claim about what they show. */
export interface PageBeat extends Omit<Beat, 'at'> {
  /** What the address says of them, as the page itself writes it. */
  readonly rest: string
}

/** The beats of a page. */
export interface PageBeats {
  readonly beats: readonly PageBeat[]
  /** What the page's own code computes for what an address says: the claims are judged by it. */
  facts(rest: string): Promise<Facts>
  /** A small, silent drawing of what the page shows for an address, without `style` attributes. The build asks for it. */
  draw(rest: string, size: { readonly width: number; readonly height: number }): Promise<ReactNode>
}

/** A page of a lab that is no run to step through, such as a comparison or measurements: `#/LAB/ID`. */
export interface PageEntry {
  /** Its word in the address; no name of a scenario. */
  readonly id: string
  readonly title: string
  /** A few words for the picker. */
  readonly hint: string
  /** Without it, the page sets two runs side by side. */
  readonly load?: () => Promise<ComponentType<PageProps>>
  /** These two, of any labs, as `/LAB/SCENARIO`. They meet at the actions that have the same `mark`. */
  readonly runs?: readonly [string, string]
  /** Of a page that a lecture stops at. */
  readonly loadBeats?: () => Promise<PageBeats>
  /**
   * What the address says of a file that the page reads by itself, however large; undefined where it leaves it to others.
   * Throws, with words for the user, where it is nothing to read. `isHere` where the page is shown already.
   */
  readonly ofFile?: (file: File, isHere: boolean) => Promise<string | undefined>
  /** What the address says of a text of the user's own when the page shows it; undefined for what it does not show. */
  readonly ofText?: (name: string, text: string) => Promise<string | undefined>
}

/**
 * A lab as the app knows it before anybody opens it. Adding a lab is one folder with its views and its contents, and
 * one entry in `registry.ts`.
 */
export interface Lab {
  readonly id: string
  readonly title: string
  /** The built-in scenario that opens with the lab. */
  readonly first: string
  /** Loads what there is to open in it. */
  loadContents(): Promise<LabContents>
  /** Loads what is on its page. */
  load(): Promise<LabViews>
  /** Loads the layers of its runs that other labs can show. */
  loadLenses?(): Promise<readonly Lens[]>
}

/** What there is to open in a lab. */
export interface LabContents {
  readonly scenarios: readonly BuiltIn[]
  /** Its other pages, in the order of the picker. */
  readonly pages: readonly PageEntry[]
  /** The file in `public/scenarios` that a user's own scenario begins with. */
  readonly blank: string
  /** The scenario that an embed of the bare lab address shows, if the lab was released with a different `first`. */
  readonly firstInEmbed?: string
  /** A text file that is dropped on the page opens in this lab: its views have `ofText`. */
  readonly readsText?: true
}

/** A lab whose contents are loaded. */
export type ListedLab = Lab & LabContents

/** Something of a lab's own that the palette offers while a run of it is shown. */
export interface LabCommand {
  readonly id: string
  readonly title: string
  /** Where the palette lists it; actions where nothing is given. */
  readonly group?: 'view'
  run(): void
  enabled(): boolean
}

/** A button that repairs a stuck run. */
export interface LabRemedy {
  readonly label: string
  run(): void
}

/** What is on the page of a lab. */
export interface LabViews extends Explaining, LaneSource {
  /** The figure with its actions and layer switches, under the narration. */
  readonly Stage: ComponentType
  /** The content of the header's Settings menu. On a narrow screen it is a pane. */
  readonly Parameters: ComponentType
  /** Where a run stands beside another one, in half the room and without a rail. */
  readonly beside?: {
    /** Layers that are switched otherwise than usual. */
    readonly layers?: Readonly<Record<string, boolean>>
    /** The parameters that are otherwise set in the rail. */
    readonly Sliders?: ComponentType
  }
  /** The one or two parameters that the lesson invites users to change. They appear above the sidebar's tabs. */
  readonly QuickSettings?: ComponentType
  readonly lessons?: Lessons
  /** Whether operations stay open in a healthy run, as Mesos's agents and running tasks do. The summary omits them. */
  readonly hasOpenEndedOperations?: true
  /** Adapts the Try it tab to the lab. */
  readonly tryIt?: {
    /** The menu item that crashes a node, if it is not called "Crash". */
    readonly crashLabel?: string
    /** The lab's messages are an implementation detail, which users cannot drop or reorder. */
    readonly hasNoNetwork?: true
    /** Built-in scenarios that an entry opens if it cannot start in the current run. */
    readonly examples?: Readonly<Partial<Record<'disable', string>>>
  }
  /** A remedy for a stuck run that changes its settings. It replaces the remedy that the protocol offers. */
  readonly remedy?: (opened: Opened) => LabRemedy | undefined
  /** A screen that replaces the stage, the sidebar and the timeline at step 0 of some runs. */
  readonly intro?: {
    isFor(opened: Opened): boolean
    readonly Screen: ComponentType<{ readonly topicLine: ReactNode }>
  }
  /** What the lab asks of who predicts, before the questions that every trace answers. */
  readonly loadQuestions?: () => Promise<{ askers: readonly Asker[] }>
  /** What violates a property, as a clause: for a lab whose figure does not show it. It stands under the sentence. */
  readonly breachWords?: (property: string, frame: Frame<unknown>) => string | undefined
  /** The sidebar from top to bottom; on a narrow screen its panes are tabs. */
  readonly panes: readonly Pane[]
  /**
   * A scenario about a text of the user's own.
   * @param current what is open, if it is a scenario of this lab: everything but its input stays.
   * @param isBuiltIn whether `current` is an unedited built-in scenario.
   */
  ofText?(name: string, text: string, current: Scenario | undefined, isBuiltIn: boolean): Scenario
  /** What the shapes mean that only this lab draws; the help shows them. */
  readonly signs: readonly Sign[]
  /** What the palette offers besides, in the order that it has there. */
  readonly commands?: readonly LabCommand[]
}

/** A shape and what it means. */
export interface Sign {
  /** As SVG, 64 by 32. */
  readonly drawing: ReactNode
  readonly name: string
  readonly means: string
}

/** A part of the rail. */
export interface Pane {
  readonly id: PaneId
  /** The text of its tab, one short word. */
  readonly label: string
  readonly Content: ComponentType
  /** Whether it has something to say of a scenario; without this, it has of every one. */
  isFor?(scenario: Scenario): boolean
  /**
   * What becomes of it where height is scarce or plenty: the listing of the code takes what is left over,
   * others keep their height. A projection shows the code when it is asked for.
   */
  readonly kind: 'code' | 'state'
  /** Shown as a tab only: on a wide screen the stage has it. */
  readonly onlyNarrow?: true
  /** The panes of this kind share one place of a wide screen's rail: one of them is shown at a time. */
  readonly tabbed?: true
  /** Until the user has chosen a pane, this pane's button replaces the whole row of tabs and has this label. */
  readonly collapsedLabel?: string
  /** A projection shows it beside the figure while it is the one that the user chose. */
  readonly projected?: true
}

/** A small drawing of a frame without text, for lecture pages and the scenario picker. The build draws it. */
export interface Thumbnail {
  readonly lab: string
  /** Draws the frame into an SVG of this size, without `style` attributes: the page's policy forbids them. */
  readonly Drawing: ComponentType<{
    readonly frame: Frame<unknown>
    readonly config: unknown
    readonly width: number
    readonly height: number
  }>
}
