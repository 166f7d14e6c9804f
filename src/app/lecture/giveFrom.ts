import { type LectureStop, startLecture } from '../../store/lecture.ts'
import type { StopPicture } from '../home/pictures.ts'
import { type Lecture, pathOf, type Stop } from './lectures.ts'

/** Starts a lecture at the given stop. */
export async function giveFrom({ id, stops }: Lecture, stop: Stop): Promise<void> {
  const { default: pictures } = await import('virtual:lecture-pictures')
  startLecture(
    id,
    stops.map((one) => followed(one, pictures[pathOf(one)])),
    stops.indexOf(stop),
  )
}

function followed({ place, question }: Stop, picture: StopPicture | undefined): LectureStop {
  const path = `/${place.lab}/${place.name}`
  const beats = picture?.pageKeySteps?.map(({ rest, ...beat }) => ({ ...beat, path: `${path}/${rest}` }))
  return { path, question, ...(beats && { beats }) }
}
