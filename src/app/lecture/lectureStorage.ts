import * as v from 'valibot'
import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { writeToStorage } from '../../store/drafts/browserStorage.ts'
import { isAppCopyIframe, isEmbedded } from '../../store/embedded.ts'
import { mainView } from '../../store/view.ts'
import { readCurrentAssignment } from '../assignments/teacher/currentAssignments.tsx'
import { isOwnAssignment } from '../assignments/teacher/isOwnAssignment.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { FILE_LECTURE_NAME } from '../standalone/singleFileHtml.ts'
import { FILE_LECTURE_HASH, findIncludedLectureName, loadLectureOfFile } from './lectureOfFile.ts'
import {
  deleteLectureOfTab,
  hasLectureOfTab,
  isLectureOfTabOutdated,
  readLectureOfTab,
  storeLectureOfTab,
} from './lectureOfTab.ts'
import { lectureHasScreen } from './lectureScreens.ts'
import { LECTURE_POSITION_STORAGE_KEY, type LectureProgress, useLecture } from './lectureStore.ts'
import { loadBuiltInLecture } from './loadLecture.ts'

const index = v.pipe(v.number(), v.integer(), v.minValue(0))
const positionSchema = v.object({
  id: v.string(),
  screen: v.optional(
    v.union([
      v.strictObject({ section: index, stop: index, keyStep: index, part: v.exactOptional(index) }),
      v.strictObject({ section: index }),
    ]),
  ),
  /** The ID of the screen's stop or section. Without the unticked stops, the screen has other indexes. */
  targetId: v.optional(v.string()),
  presenting: v.boolean(),
  /** One tab can show several single files in turn. Each continues only its own lecture. */
  fileHash: v.optional(v.number()),
  /** The name of a lecture that comes with the app. It differs from `id` if the ticked stops are those of the core. */
  includedName: v.optional(v.string()),
  /** The ID of a teacher's own assignment. */
  assignmentId: v.optional(v.string()),
})

/**
 * A copy of the app in an iframe shares `sessionStorage` with its parent window, so it must not use the stored
 * position.
 */
const canUseStorage = () => !isEmbedded && !isAppCopyIframe

const REFUSAL_NOTICE = {
  kind: 'info',
  title: 'The browser cannot store this lecture',
  lines: ['If you reload the page, open the lecture again.'],
} as const

function store(key: string, text: string): boolean {
  // The single file opens its own lecture again after a reload, at the screen in the URL.
  const notice = useLecture.getState().id === FILE_LECTURE_NAME ? 'alreadyShown' : REFUSAL_NOTICE
  return writeToStorage(() => sessionStorage, key, text, notice)
}

let savedLecture: LectureDocument | undefined
let isLectureStored = false

/** Stores the open lecture and the position in it for this browser tab, so that both survive a reload. */
export function saveLecturePosition(): void {
  const { id, lecture, screen } = useLecture.getState()
  if (lecture === undefined || !canUseStorage() || useImageCaptureStatus.getState().isCapturing) return
  if (lecture !== savedLecture) saveLecture(lecture)
  const assignmentId = isOwnAssignment(lecture) ? lecture.id : undefined
  const includedName = findIncludedLectureName(lecture)
  const { presenting } = mainView.getState()
  const section = screen && lecture.sections[screen.section]
  const targetId = (screen?.stop === undefined ? section : section?.stops[screen.stop])?.id
  const position = { id, screen, targetId, presenting, fileHash: FILE_LECTURE_HASH, includedName, assignmentId }
  if (isLectureStored) isLectureStored = store(LECTURE_POSITION_STORAGE_KEY, JSON.stringify(position))
}

/** An unchanged lecture that comes with the app is not stored, and a teacher's assignment is only named. */
function saveLecture(lecture: LectureDocument): void {
  savedLecture = lecture
  try {
    sessionStorage.removeItem(LECTURE_POSITION_STORAGE_KEY)
    deleteLectureOfTab()
  } catch {
    // The storage is blocked. The next write reports it.
  }
  isLectureStored =
    findIncludedLectureName(lecture) !== undefined || isOwnAssignment(lecture) || storeLectureOfTab(lecture, store)
}

async function loadStoredLecture(id: string, includedName?: string): Promise<LectureDocument | undefined> {
  if (includedName !== undefined || !hasLectureOfTab()) {
    const name = includedName ?? id
    const lecture = await (name === FILE_LECTURE_NAME ? loadLectureOfFile() : loadBuiltInLecture(name))
    return 'lines' in lecture ? undefined : lecture
  }
  const lecture = await readLectureOfTab(id)
  // Storing the lecture again would replace its encrypted version by what students get.
  if (!isLectureOfTabOutdated()) savedLecture = lecture
  isLectureStored = true
  return lecture
}

function findStoredScreen(
  lecture: LectureDocument,
  screen: LectureScreen,
  targetId: string | undefined,
): LectureScreen | undefined {
  const candidates = lecture.sections.flatMap(({ id, stops }, section): LectureScreen[] => {
    if (screen.stop === undefined) return id === targetId ? [{ section }] : []
    return stops.flatMap((stop, i) => (stop.id === targetId ? { ...screen, section, stop: i } : []))
  })
  return (targetId === undefined ? [screen] : candidates).find((found) => lectureHasScreen(lecture, found))
}

/** Reads what `saveLecturePosition` has stored. Returns undefined for anything else, such as an older format. */
export async function readStoredLecture(): Promise<
  (Pick<LectureProgress, 'id' | 'lecture' | 'screen'> & { readonly presenting: boolean }) | undefined
> {
  if (!canUseStorage()) return undefined
  try {
    const { screen, targetId, fileHash, includedName, assignmentId, ...position } = v.parse(
      positionSchema,
      JSON.parse(sessionStorage.getItem(LECTURE_POSITION_STORAGE_KEY) ?? ''),
    )
    if (fileHash !== FILE_LECTURE_HASH) return undefined
    const lecture = await (assignmentId
      ? readCurrentAssignment(assignmentId)
      : loadStoredLecture(position.id, includedName))
    if (lecture === undefined) return undefined
    return { ...position, lecture, screen: screen && findStoredScreen(lecture, screen, targetId) }
  } catch {
    return undefined
  }
}
