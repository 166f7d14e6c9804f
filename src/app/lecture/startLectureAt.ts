import type { LectureItemThumbnail } from '../home/thumbnailData.ts'
import { type LectureItem, startLecture } from './lectureStore.ts'
import { formatLectureItemPath, type Lecture, type LectureItemSpec } from './lectures.ts'

/** Starts a lecture at the given item (a run or page). */
export async function startLectureAt({ id, stops }: Lecture, stop: LectureItemSpec): Promise<void> {
  const { default: pictures } = await import('virtual:lecture-pictures')
  startLecture(
    id,
    stops.map((stop) => toActiveStop(stop, pictures[formatLectureItemPath(stop)])),
    stops.indexOf(stop),
  )
}

function toActiveStop({ place, question }: LectureItemSpec, picture: LectureItemThumbnail | undefined): LectureItem {
  const path = `/${place.lab}/${place.name}`
  const beats = picture?.pageKeySteps?.map(({ rest, ...beat }) => ({ ...beat, path: `${path}/${rest}` }))
  return { path, question, ...(beats && { beats }) }
}
