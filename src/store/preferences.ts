import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import { type Preferences, readPreferences } from '../loading/stored/readPreferences.ts'
import { createPersistOptions } from './drafts/persistOptions.ts'
import { initialTheme } from './embedded.ts'

interface PreferencesStore extends Preferences {
  setTheme: (theme: Preferences['theme']) => void
  setLetterKeys: (on: boolean) => void
}

/** The user's preferences on this device. `public/theme.js` reads the theme before the first paint. */
export const usePreferences = create<PreferencesStore>()(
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
      ...createPersistOptions<PreferencesStore>('preferences', () => localStorage),
      merge: (saved, defaults) => ({ ...defaults, ...readPreferences(saved) }),
    },
  ),
)
