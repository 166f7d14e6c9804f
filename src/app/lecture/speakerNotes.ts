import type { LectureDocument, LectureStop } from '../../engine/lecture/lecture.ts'
import { withoutNotes, withoutNotesInScenario } from '../../engine/scenario/speakerNotes.ts'

/** Removes the speaker notes, including those in the key steps of embedded scenarios. */
export function withoutSpeakerNotes(lecture: LectureDocument): LectureDocument {
  const forStudents = ({ beats, ...stop }: LectureStop): LectureStop => {
    if (stop.kind !== 'run') return { ...stop, beats: withoutNotes(beats) }
    const { scenario, ...fields } = stop
    const shown = typeof scenario === 'object' ? withoutNotesInScenario(scenario) : scenario
    return { ...fields, scenario: shown, beats: withoutNotes(beats) }
  }
  return {
    ...lecture,
    sections: lecture.sections.map((section) => ({ ...section, stops: section.stops.map(forStudents) })),
  }
}

export const hasSpeakerNotes = ({ sections }: LectureDocument): boolean =>
  sections
    .flatMap(({ stops }) => stops)
    .flatMap(({ scenario, beats }) => [...beats, ...((typeof scenario === 'object' && scenario.beats) || [])])
    .some(({ notes }) => notes !== undefined)
