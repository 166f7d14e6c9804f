import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { SegmentedControl } from '../../ui/controls/SegmentedControl.tsx'
import { listExtendedStops, withExtendedStopsIncluded } from './lectureCore.ts'
import { estimateLectureMinutes } from './speaker/schedule.ts'

interface LectureLengthControlProps {
  lecture: LectureDocument
  onChange(lecture: LectureDocument): void
}

/** Includes or leaves out all extended stops at once. A lecture without such stops has only one length. */
export function LectureLengthControl({ lecture, onChange }: LectureLengthControlProps) {
  const stops = listExtendedStops(lecture)
  if (stops.length === 0) return null
  const withExtendedStops = (isIncluded: boolean) => withExtendedStopsIncluded(lecture, isIncluded)
  const minutes = (isWhole: boolean) => estimateLectureMinutes(withExtendedStops(isWhole).sections)
  const omitted = stops.filter(({ optional }) => optional).length
  return (
    <SegmentedControl<string>
      label="Length of the lecture"
      options={{ whole: `Whole lecture, ${minutes(true)} min`, core: `Core, ${minutes(false)} min` }}
      value={omitted === 0 ? 'whole' : omitted === stops.length ? 'core' : 'custom'}
      onChange={(length) => onChange(withExtendedStops(length === 'whole'))}
    />
  )
}
