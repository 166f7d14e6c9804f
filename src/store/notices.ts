import { create } from 'zustand'

/** Something that the user must know. It stays until it is dismissed or replaced, or its place is left. */
export interface Notice {
  readonly id: number
  readonly kind: 'error' | 'info'
  readonly title: string
  /** What is wrong, where, and what to do: one line each. */
  readonly lines: readonly string[]
  /** Whether it says something of the place that is shown, and nothing once that is left. */
  readonly ofPlace?: boolean
  /** Whether it says something of the step that is shown, such as why an action was refused there. */
  readonly ofStep?: boolean
  /** Whether an info notice stays until it is dismissed, instead of disappearing after a few seconds. */
  readonly isPersistent?: boolean
  readonly action?: { readonly label: string; run(): void }
}

interface Notices {
  readonly notices: readonly Notice[]
  show: (notice: Omit<Notice, 'id'>) => void
  dismiss: (id: number) => void
  /** Another scenario or page is shown: what was said of the one before goes. */
  leavePlace: () => void
  /** Another step is shown, or something was done. */
  leaveStep: () => void
  /** Takes away what was said of a refused action, for the form that says it itself. */
  takeRefusal: () => Notice | undefined
}

let count = 0

export const useNotices = create<Notices>()((set, get) => ({
  notices: [],
  // A later notice of the same title replaces the earlier one: repeating a mistake does not pile them up.
  show: (notice) =>
    set(({ notices }) => ({
      notices: [...notices.filter((other) => other.title !== notice.title), { ...notice, id: ++count }].slice(-3),
    })),
  dismiss: (id) => set(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) })),
  leavePlace: () =>
    set(({ notices }) =>
      notices.some(({ ofPlace }) => ofPlace) ? { notices: notices.filter(({ ofPlace }) => !ofPlace) } : {},
    ),
  leaveStep: () =>
    set(({ notices }) =>
      notices.some(({ ofStep }) => ofStep) ? { notices: notices.filter(({ ofStep }) => !ofStep) } : {},
    ),
  takeRefusal() {
    const last = get().notices.findLast(({ ofStep }) => ofStep)
    if (last !== undefined) get().dismiss(last.id)
    return last
  },
}))
