import { create } from 'zustand'

/**
 * A notification for the user. It stays until it is dismissed or replaced, or until the user leaves the page or step
 * that it refers to.
 */
export interface Notice {
  readonly id: number
  readonly kind: 'error' | 'info'
  readonly title: string
  /** The details, one per line: the problem, its location and the remedy. */
  readonly lines: readonly string[]
  /** Whether the notice is removed when another scenario or page opens. */
  readonly clearsOnNavigation?: boolean
  /**
   * Whether the notice is removed when the user moves to another step. An example is a notice that explains why an
   * action is not possible at this step.
   */
  readonly clearsOnStep?: boolean
  /** Whether an info notice stays until it is dismissed, instead of disappearing after a few seconds. */
  readonly isPersistent?: boolean
  /**
   * Whether presenter mode shows the notice at the top, beside the topic's name, so that it does not cover the figure.
   */
  readonly isBesideTopicLine?: boolean
  readonly action?: { readonly label: string; run(): void }
}

interface Notices {
  readonly notices: readonly Notice[]
  /** Shows a notice and returns its id. */
  show: (notice: Omit<Notice, 'id'>) => number
  dismiss: (id: number) => void
  /** Removes the notices about the previous scenario or page. */
  clearPageNotices: () => void
  /** Removes the notices about the previous step. Called when the step changes or the user performs an action. */
  clearStepNotices: () => void
  /** Removes and returns the notice about a rejected action, so that a form can show the error itself. */
  takeStepError: () => Notice | undefined
}

let count = 0

export const useNotices = create<Notices>()((set, get) => {
  function remove(matches: (notice: Notice) => boolean | undefined): void {
    const { notices } = get()
    if (notices.some(matches)) set({ notices: notices.filter((notice) => !matches(notice)) })
  }
  return {
    notices: [],
    show(notice) {
      const id = ++count
      // A new notice replaces an older notice with the same title, so that repeated mistakes do not pile up.
      set({ notices: [...get().notices.filter(({ title }) => title !== notice.title), { ...notice, id }].slice(-3) })
      return id
    },
    dismiss: (id) => remove((notice) => notice.id === id),
    clearPageNotices: () => remove((notice) => notice.clearsOnNavigation),
    clearStepNotices: () => remove((notice) => notice.clearsOnStep),
    takeStepError() {
      const last = get().notices.findLast(({ clearsOnStep }) => clearsOnStep)
      if (last !== undefined) get().dismiss(last.id)
      return last
    },
  }
})

type NoticeOptions = Omit<Notice, 'id' | 'kind' | 'title' | 'lines'>

/** The options of a notice about the open scenario or page. */
export const NOTICE_UNTIL_PAGE_CHANGES: NoticeOptions = { clearsOnNavigation: true }
/** The options of a notice about the current step. */
export const NOTICE_UNTIL_STEP_CHANGES: NoticeOptions = { clearsOnNavigation: true, clearsOnStep: true }

const createNoticeShower =
  (kind: Notice['kind']) =>
  (title: string, lines: readonly string[], options?: NoticeOptions): number =>
    useNotices.getState().show({ kind, title, lines, ...options })

export const showInfoNotice = createNoticeShower('info')
export const showErrorNotice = createNoticeShower('error')

/** Reports that a lazily loaded part of the app could not be fetched. */
export const showLoadErrorNotice = (partName: string): number =>
  showErrorNotice(`Could not load ${partName}`, ['Check your connection, then reload the page.'])
