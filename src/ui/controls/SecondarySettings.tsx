import type { ReactNode } from 'react'
import { useIsPresenting } from '../../store/view.ts'

interface SecondarySettingsProps {
  children: ReactNode
  /** A main setting from inside `children`, such as one control of a popup. It appears in their place. */
  except?: ReactNode
}

/** Wraps the settings that presenter mode leaves out, because it has space for only about three main settings. */
export function SecondarySettings({ children, except }: SecondarySettingsProps) {
  return useIsPresenting() ? except : children
}
