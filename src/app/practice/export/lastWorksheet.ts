import * as v from 'valibot'
import { DraftStore } from '../../../store/drafts/DraftStore.ts'

const settingsSchema = v.object({ typeId: v.string(), countText: v.string(), seedText: v.string() })

type WorksheetSettings = v.InferOutput<typeof settingsSchema>

const stored = new DraftStore('lastWorksheet', (settings) => v.parse(settingsSchema, settings))

/** Returns the settings of the worksheet that was exported last, so that a later answer key fits that worksheet. */
export const readLastWorksheet = (): WorksheetSettings | undefined => stored.read('')

export function saveLastWorksheet(settings: WorksheetSettings): void {
  stored.write('', settings, false, {
    kind: 'info',
    title: 'The browser cannot store the worksheet’s settings',
    lines: ['Export the answer key now, or enter the worksheet’s seed later.'],
  })
}
