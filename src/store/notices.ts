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
   * Whether the notice is removed when the step changes, such as the reason that an action was rejected at this step.
   */
  readonly clearsOnStep?: boolean
  /** Whether an info notice stays until it is dismissed, instead of disappearing after a few seconds. */
  readonly isPersistent?: boolean
  readonly action?: { readonly label: string; run(): void }
}

interface Notices {
  readonly notices: readonly Notice[]
  show: (notice: Omit<Notice, 'id'>) => void
  dismiss: (id: number) => void
  /** Removes the notices about the previous scenario or page. */
  clearPageNotices: () => void
  /** Removes the notices about the previous step. Called when the step changes or the user performs an action. */
  clearStepNotices: () => void
  /** Removes and returns the notice about a rejected action, so that a form can show the error itself. */
  takeStepError: () => Notice | undefined
}

let count = 0

export const useNotices = create<Notices>()((set, get) => ({
  notices: [],
  // A new notice replaces an older notice with the same title, so that repeated mistakes do not pile up.
  show: (notice) =>
    set(({ notices }) => ({
      notices: [...notices.filter((other) => other.title !== notice.title), { ...notice, id: ++count }].slice(-3),
    })),
  dismiss: (id) => set(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) })),
  clearPageNotices: () =>
    set(({ notices }) =>
      notices.some(({ clearsOnNavigation }) => clearsOnNavigation)
        ? { notices: notices.filter(({ clearsOnNavigation }) => !clearsOnNavigation) }
        : {},
    ),
  clearStepNotices: () =>
    set(({ notices }) =>
      notices.some(({ clearsOnStep }) => clearsOnStep)
        ? { notices: notices.filter(({ clearsOnStep }) => !clearsOnStep) }
        : {},
    ),
  takeStepError() {
    const last = get().notices.findLast(({ clearsOnStep }) => clearsOnStep)
    if (last !== undefined) get().dismiss(last.id)
    return last
  },
}))
