import { create } from 'zustand'

/** True from the editor's button "Add the current step of any run" until the user returns to the editor. */
export const useIsChoosingStep = create<boolean>()(() => false)
