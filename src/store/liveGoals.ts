import { create } from 'zustand'

/** Whether a live system is on screen, and all its goals are met. A system without goals counts as well. */
export const useAreLiveGoalsMet = create<boolean>()(() => false)
