import type { ReactNode } from 'react'
import { create } from 'zustand'

/** The controls of a presented question. They take the place of the footer's caption. */
export const useFooterControls = create<{ readonly controls?: ReactNode }>()(() => ({}))
