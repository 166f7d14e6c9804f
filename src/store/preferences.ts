import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import { createPersistOptions } from './drafts/persistOptions.ts'
import { initialTheme } from './embedded.ts'

type Theme = 'system' | 'light' | 'dark'

interface Preferences {
  readonly theme: Theme
  /**
   * Whether single-letter shortcuts are enabled (the accessibility rule WCAG 2.1.4 requires a way to turn them off).
   * The arrow keys always work.
   */
  readonly letterKeys: boolean
  /** Whether the period blanks the screen in presenter mode. Otherwise it steps forward. */
  readonly periodBlanksScreen: boolean
  /** Whether notices have no time limit (WCAG 2.2.1 requires a way to turn it off). */
  readonly keepsNotices?: boolean
  /** Whether the introduction for first-time visitors still has to be shown. */
  readonly isNewcomer: boolean
  /** The toggle of the side panel that the user left open. It is untrusted, because it comes from storage. */
  readonly sidePanel?: string
  /** Whether the user left the Messages drawer open. */
  readonly showsMessages: boolean
  setTheme: (theme: Theme) => void
  setLetterKeys: (on: boolean) => void
}

/** The user's preferences on this device. `public/theme.js` reads the theme before the first paint. */
export const usePreferences = create<Preferences>()(
  persist(
    (set) => ({
      theme: initialTheme,
      letterKeys: true,
      periodBlanksScreen: false,
      isNewcomer: true,
      showsMessages: false,
      setTheme: (theme) => set({ theme }),
      setLetterKeys: (letterKeys) => set({ letterKeys }),
    }),
    {
      ...createPersistOptions<Preferences>('preferences', () => localStorage),
      // A user with saved preferences has visited before, even if the saved data has no `isNewcomer` field.
      merge: (saved, defaults) => (saved ? { ...defaults, isNewcomer: false, ...saved } : defaults),
    },
  ),
)
