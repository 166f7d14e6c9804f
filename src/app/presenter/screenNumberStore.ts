import { create } from 'zustand'

interface ScreenNumberState {
  /** The running number of the lecture's screen, as in the exports. An optional stop has none. */
  readonly current?: number | undefined
  /** The digits that the lecturer has typed to go to another screen. */
  readonly typed: string
}

export const useScreenNumber = create<ScreenNumberState>()(() => ({ typed: '' }))
