import { create } from 'zustand'

/** Whether the user has left the lecture editor to look for a step to add to the lecture. */
export const useIsChoosingLectureStep = create<boolean>()(() => false)
