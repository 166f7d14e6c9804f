import type { StopThumbnail } from '../home/thumbnailData.ts'
import { type LectureStop, startLecture } from './lectureStore.ts'
import { formatStopPath, type Lecture, type LectureStopSpec } from './lectures.ts'

/** Starts a lecture at the given stop. */
export async function startLectureAt({ id, stops }: Lecture, stop: LectureStopSpec): Promise<void> {
  const { default: pictures } = await import('virtual:lecture-pictures')
  startLecture(
    id,
    stops.map((stop) => toActiveStop(stop, pictures[formatStopPath(stop)])),
    stops.indexOf(stop),
  )
}

function toActiveStop({ place, question }: LectureStopSpec, picture: StopThumbnail | undefined): LectureStop {
  const path = `/${place.lab}/${place.name}`
  const beats = picture?.pageKeySteps?.map(({ rest, ...beat }) => ({ ...beat, path: `${path}/${rest}` }))
  return { path, question, ...(beats && { beats }) }
}
