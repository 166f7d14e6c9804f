import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { formatLectureItemPath, type Lecture } from '../lecture/lectures.ts'
import { isNavigationPending } from '../routing/pendingNavigation.ts'
import { captureKeyStepsForExport, waitForPaint } from './captureSteps.ts'
import type { ExportedKeyStep } from './keyStepPage.ts'
import type { ProgressReporter } from './progressReporter.ts'

/** Captures the key steps of all runs in a lecture. Opens each run in turn, then returns to the lecture page. */
export async function captureLectureForExport(
  lecture: Lecture,
  progress: ProgressReporter,
): Promise<readonly ExportedKeyStep[]> {
  const { default: pictures } = await import('virtual:lecture-pictures')
  const paths = lecture.stops.map(formatLectureItemPath)
  const runs = paths.filter((path) => pictures[path] && !pictures[path].pageKeySteps)
  const pages: ExportedKeyStep[] = []
  try {
    for (const [i, path] of runs.entries()) {
      const runProgress: ProgressReporter = { report: (fraction) => progress.report((i + fraction) / runs.length) }
      pages.push(...(await captureKeyStepsForExport(await openRun(path, runProgress), runProgress)))
    }
  } finally {
    location.replace(`#/${lecture.id}`)
  }
  return pages
}

/** Opens a built-in run without adding a history entry, and waits until it is fully recorded and rendered. */
async function openRun(path: string, progress: ProgressReporter): Promise<LoadedRun> {
  const [, lab, name] = path.split('/')
  location.replace(`#${path}`)
  for (;;) {
    await waitForPaint()
    await progress.report(0)
    const { opened } = useSession.getState()
    if (isNavigationPending()) continue
    if (opened === undefined || opened.source.builtIn !== name)
      throw new Error(`the scenario ${name} could not be opened.`)
    if (!opened.isRecording && document.querySelector(`main[data-lab="${lab}"]`)) return opened
  }
}
