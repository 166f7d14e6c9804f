import * as v from 'valibot'
import { upgradePreferences } from '../../upgrade/stored/upgradePreferences.ts'

const preferencesSchema = v.object({
  theme: v.picklist(['system', 'light', 'dark']),
  /**
   * Whether single-letter shortcuts are enabled (the accessibility rule WCAG 2.1.4 requires a way to turn them off).
   * The arrow keys always work.
   */
  letterKeys: v.boolean(),
  /** Whether the period blanks the screen in presenter mode. Otherwise it steps forward. */
  periodBlanksScreen: v.boolean(),
  /** Whether notices have no time limit (WCAG 2.2.1 requires a way to turn it off). */
  keepsNotices: v.optional(v.boolean()),
  /** Whether the introduction for first-time visitors still has to be shown. */
  isNewcomer: v.boolean(),
  /** The toggle of the side panel that the user left open. The page may have no such panel. */
  sidePanel: v.optional(v.string()),
  /** Whether the user left the Messages drawer open. */
  showsMessages: v.boolean(),
})

export type Preferences = Readonly<v.InferOutput<typeof preferencesSchema>>

/** Returns the stored preferences that are valid, so that one damaged value does not lose the others. */
export function readPreferences(stored: unknown): Partial<Preferences> {
  if (typeof stored !== 'object' || stored === null) return {}
  const fields = upgradePreferences(stored)
  return Object.fromEntries(
    Object.entries(preferencesSchema.entries).flatMap(([name, schema]) =>
      name in fields && v.is(schema, fields[name]) ? [[name, fields[name]]] : [],
    ),
  )
}
