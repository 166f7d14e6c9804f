import { create } from 'zustand'

interface HintState {
  /** The number of revealed hints, by the text of the goal. */
  readonly taken: Readonly<Record<string, number>>
  take: (goal: string) => void
}

/**
 * Stores how many hints the student has revealed in each challenge. The counts persist when the student opens another
 * run.
 */
export const useHintStore = create<HintState>()((set) => ({
  taken: {},
  take: (goal) => set(({ taken }) => ({ taken: { ...taken, [goal]: (taken[goal] ?? 0) + 1 } })),
}))
