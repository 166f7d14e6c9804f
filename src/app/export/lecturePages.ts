import type { OpenRun } from '../../store/opened.ts'
import { useSession } from '../../store/session.ts'
import { isAwaited } from '../asked.ts'
import { type Lecture, pathOf } from '../lecture/lectures.ts'
import type { BeatPage } from './beatPage.ts'
import { beatPages, isPainted } from './walk.ts'
import type { Work } from './work.ts'

/** Captures the key steps of all runs in a lecture. Opens each run in turn, then returns to the lecture page. */
export async function lecturePages(lecture: Lecture, work: Work): Promise<readonly BeatPage[]> {
  const { default: pictures } = await import('virtual:lecture-pictures')
  const paths = lecture.stops.map(pathOf)
  const runs = paths.filter((path) => pictures[path] && !pictures[path].pageKeySteps)
  const pages: BeatPage[] = []
  try {
    for (const [i, path] of runs.entries()) {
      const part: Work = { report: (share) => work.report((i + share) / runs.length) }
      pages.push(...(await beatPages(await openRun(path, part), part)))
    }
  } finally {
    location.replace(`#/${lecture.id}`)
  }
  return pages
}

/** Opens a built-in run without adding a history entry, and waits until it is fully recorded and rendered. */
async function openRun(path: string, work: Work): Promise<OpenRun> {
  const [, lab, name] = path.split('/')
  location.replace(`#${path}`)
  for (;;) {
    await isPainted()
    await work.report(0)
    const { opened } = useSession.getState()
    if (isAwaited()) continue
    if (opened === undefined || opened.source.builtIn !== name)
      throw new Error(`the scenario ${name} could not be opened.`)
    if (!opened.isRecording && document.querySelector(`main[data-lab="${lab}"]`)) return opened
  }
}
