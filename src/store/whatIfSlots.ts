import { create } from 'zustand'

/** The groups of presenter mode's "What if…" list, into which the lab's action bar renders. Null while it is closed. */
export const useWhatIfSlots = create<Readonly<Record<'requests' | 'faults', HTMLElement | null>>>()(() => ({
  requests: null,
  faults: null,
}))

export const useAreActionsInWhatIfList = (): boolean => useWhatIfSlots(({ requests }) => requests !== null)
