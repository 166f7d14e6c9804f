import { create } from 'zustand'

/** The element beside the Next button. A button that is rendered into it takes the place of Next. */
export const useNextButtonSlot = create<{ readonly element: HTMLElement | null }>()(() => ({ element: null }))

export const registerNextButtonSlot = (element: HTMLElement | null): void => useNextButtonSlot.setState({ element })
