import { createContext, use } from 'react'
import { createStore } from 'zustand'
import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { LectureDocument, LectureScreen } from '../engine/lecture/lecture.ts'
import type { Sentence } from '../engine/record/stepNote.ts'
import { isEmbedded } from './embedded.ts'
import type { StackLayerView } from './layerLens.ts'
import type { PaneId } from './paneId.ts'
import { type ReadOnlyStore, useStoreSelector } from './runStore.ts'

/** A page without a timeline that is shown instead of the open run: the home page, a lecture, or a page of a lab. */
export type PageRoute =
  | { readonly kind: 'home' }
  /** The page of a topic, or its one-page summary. */
  | { readonly kind: 'topic'; readonly id: string; readonly isSummary: boolean }
  /** The page for instructors. */
  | { readonly kind: 'teach' }
  /** The class results. `rest` is the rest of the URL, which may name a built-in assignment: `/assignment-chord`. */
  | { readonly kind: 'grade'; readonly rest: string }
  /** The lecture editor. */
  | { readonly kind: 'editor' }
  /** The Practice page. `rest` is the rest of the URL, such as `/chord-fingers/4821`. */
  | { readonly kind: 'practice'; readonly rest: string }
  /** The overview of a lecture. `id` is its URL path without the first slash. */
  | { readonly kind: 'lecture'; readonly id: string; readonly lecture: LectureDocument }
  /** A screen of a lecture that has no figure: the title screen of a section, or a text screen. */
  | {
      readonly kind: 'section'
      readonly path: string
      readonly lecture: LectureDocument
      readonly screen: LectureScreen
    }
  | {
      readonly kind: 'lab'
      readonly lab: string
      /** The name of the lab's page in the URL. */
      readonly id: string
      /** The rest of the URL, which holds page-specific state such as the experiment and its parameters. */
      readonly rest: string
    }

/** The UI state: selections, modes and the current page. This state is not part of the run. */
export interface ViewState {
  /** The node in the inspector. Undefined means the node of the current event. */
  readonly selected: Address | undefined
  /** The message under the mouse pointer. Both the figure and Messages highlight it. */
  readonly hoveredMessage: MessageId | undefined
  /**
   * The messages that belong to the sidebar item under the mouse pointer. Both the figure and Messages highlight
   * them.
   */
  readonly markedMessages: ReadonlySet<MessageId>
  readonly presenting: boolean
  /** Whether presenter mode shows the main settings of the run or page. */
  readonly isChangingSettings?: boolean
  /**
   * Whether the page may show the steps after the cursor. False in Predict mode, where the user guesses the next step.
   * Components read this value from `Frame.revealsFuture`.
   */
  readonly revealsFuture: boolean
  /** The step that the narration asks about, and the user's answer once it is given. */
  readonly posedQuestion: { readonly step: number; readonly guess?: string } | undefined
  /** Undefined while the run is shown. */
  readonly page: PageRoute | undefined
  /**
   * In a run that combines several systems, the one system (layer) that the user has opened. Undefined if the whole run
   * is shown.
   */
  readonly lens: StackLayerView | undefined
  /** The pane beside the figure in presenter mode. `Code`, which a key step can set, also opens outside that mode. */
  readonly pane: PaneId | undefined
  /** Replaces the narration while the user prepares an action that is not part of the run yet. */
  readonly narrationOverride: Sentence | undefined
  /**
   * A question to the user, or the answer to that question. It replaces the narration unless `narrationOverride` is
   * set.
   */
  readonly narrationPrompt: Sentence | undefined
  /** The word that the user selected to highlight throughout the run, such as a key in a word count job. */
  readonly followedWord: string | undefined
  /** The layers that the user has turned on or off, by name. */
  readonly toggles: Readonly<Record<string, boolean>>
  /**
   * The names of the toggles (and `pseudocode`) that the user has changed at this step. A key step cannot override
   * them.
   */
  readonly switchesChangedAtStep: readonly string[]
  /**
   * The user's settings for the logical time diagram, as a URL segment such as `clocks-vector`. If undefined, the
   * scenario's key steps decide whether the diagram is open.
   */
  readonly logicalTime: string | undefined
  select: (address: Address | undefined) => void
  hoverMessage: (id: MessageId | undefined) => void
  markMessages: (ids: readonly MessageId[]) => void
  present: (on: boolean) => void
  showPane: (pane: PaneId | undefined) => void
  overrideNarration: (sentence: Sentence | undefined) => void
  followWord: (word: string | undefined) => void
  showPage: (page: PageRoute | undefined) => void
  setToggle: (name: string, on: boolean) => void
}

/** The value of `logicalTime` if the scenario shows the logical time diagram by default, but the user has closed it. */
export const LOGICAL_TIME_DIAGRAM_CLOSED = 'clocks-closed'

const NONE: ReadonlySet<MessageId> = new Set()

const markSwitchChanged = (view: ViewState, name: string) => ({
  switchesChangedAtStep: [...view.switchesChangedAtStep, name],
})

/** Creates the view store of one open run. */
export const createViewStore = (initial?: Partial<ViewState>) =>
  createStore<ViewState>()((set) => ({
    selected: undefined,
    hoveredMessage: undefined,
    markedMessages: NONE,
    presenting: false,
    revealsFuture: true,
    posedQuestion: undefined,
    page: undefined,
    lens: undefined,
    pane: undefined,
    narrationOverride: undefined,
    narrationPrompt: undefined,
    followedWord: undefined,
    toggles: {},
    switchesChangedAtStep: [],
    logicalTime: undefined,
    select: (selected) => set({ selected }),
    hoverMessage: (hoveredMessage) => set({ hoveredMessage }),
    markMessages: (ids) => set({ markedMessages: ids.length === 0 ? NONE : new Set(ids) }),
    present: (presenting) => set({ presenting }),
    showPane: (pane) => set((view) => ({ pane, ...markSwitchChanged(view, 'pseudocode') })),
    overrideNarration: (said) => set({ narrationOverride: said }),
    // Opening a page turns presenter mode off, except for pages that are shown to a class: a lab's page, the title
    // screen of a lecture's section, and a practice problem.
    showPage: (page) =>
      set(page && !['lab', 'section', 'practice'].includes(page.kind) ? { page, presenting: false } : { page }),
    followWord: (followed) => set({ followedWord: followed }),
    setToggle: (name, on) =>
      set((view) => ({ toggles: { ...view.toggles, [name]: on }, ...markSwitchChanged(view, name) })),
    ...initial,
  }))

/** The view of the main run. It also holds the current page. */
export const mainView = createViewStore()

export const ViewStoreContext = createContext<ReadOnlyStore<ViewState>>(mainView)

/** Returns the view store of the component's run, to read it in an effect or event handler without subscribing. */
export const useViewStore = () => use(ViewStoreContext)

/** Selects from the view of the run that the component belongs to. */
export const useView = <Selected>(select: (view: ViewState) => Selected) => useStoreSelector(useViewStore(), select)

/** Whether presenter mode is on. */
export const useIsPresenting = (): boolean => useView((view) => view.presenting)

/** Whether the page has a place for a lab's code editor. */
export const canShowCodeEditor = ({ presenting, page }: ViewState): boolean =>
  !presenting && !isEmbedded && page === undefined

export const useFollowedWord = () => useView((view) => view.followedWord)

export const useIsNodeSelected = () => useView((view) => view.selected !== undefined)

/** Whether the app shows a run, and not another page. */
export const isRunPageOpen = (): boolean => mainView.getState().page === undefined

export const setPresenterMode = (isOn: boolean): void => mainView.getState().present(isOn)

/** The node that the user has selected. Unlike `useSelectedNode`, it has no fallback. */
export const useChosenNode = () => useView((view) => view.selected)

export const showPageInMainView = (page: PageRoute | undefined): void => mainView.getState().showPage(page)

export const useSetViewToggle = () => useView((view) => view.setToggle)
