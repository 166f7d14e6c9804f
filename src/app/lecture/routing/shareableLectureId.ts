import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { selectStudentParts } from '../../../engine/lecture/studentLecture.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { type BuildOptions, drawTeachersPage } from '../buildStudentLecture.ts'
import { packStudentLecture } from '../lectureFiles.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'

// A cache, because compressing a lecture with images is slow, and every text screen needs the result.
const packedIds = new WeakMap<LectureDocument, string | undefined>()

const formatPackedId = (value: unknown): string => `${USER_LECTURE_ID}/~${compressForUrl(value)}`

function packWithoutPdfs(lecture: LectureDocument): string | undefined {
  const shown = selectStudentParts(lecture)
  return listPdfFiles(shown).length > 0 ? undefined : formatPackedId(lectureToJsonValue(shown))
}

/**
 * Returns the URL path, without the first slash, that opens a lecture's overview on any computer. Unless the lecture
 * comes with the app, the path contains what students get of the lecture. A teacher's assignment has no such path,
 * because it must be checked first. Neither has a lecture that is too large, or that shows pages of a PDF.
 */
export function findShareableLectureId(lecture: LectureDocument): string | undefined {
  if (isOwnAssignment(lecture)) return undefined
  const id = findIncludedLectureName(lecture) ?? getOrCompute(packedIds, lecture, () => packWithoutPdfs(lecture))
  return id !== undefined && id.length < MAX_LINK_LENGTH ? id : undefined
}

/** Pictures are already compressed, but pages with the same design still have a little in common. */
const MAX_PICTURE_BYTES = 2 * MAX_LINK_LENGTH

class LinkTooLargeError extends Error {}

/**
 * Returns the path of a lecture with PDFs, or undefined as soon as its pictures cannot fit into a link. The address bar
 * never has this path, because drawing the pages takes time.
 */
export async function createLectureIdWithPdfs(
  whole: LectureDocument,
  { drawPage = drawTeachersPage, ...options }: BuildOptions,
): Promise<string | undefined> {
  let pictureBytes = 0
  const drawWhileSmall: BuildOptions['drawPage'] = async (pdf) => {
    const page = await drawPage(pdf)
    pictureBytes += page.picture.bytes.length
    if (pictureBytes > MAX_PICTURE_BYTES) throw new LinkTooLargeError()
    return page
  }
  try {
    const { lecture, pdfs } = await packStudentLecture(whole, { ...options, drawPage: drawWhileSmall })
    return formatPackedId({ ...fieldsOf(lecture), pdfs })
  } catch (error) {
    if (error instanceof LinkTooLargeError) return undefined
    throw error
  }
}
