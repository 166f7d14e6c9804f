import type { BuiltPage } from '../lecture/buildStudentLecture.ts'
import { formatPictureUrl } from '../pdf/pagePicture.ts'
import type { ExportedScreen, ExportTarget } from './exportedScreen.ts'

/** Returns a page of the lecturer's PDF in the form that the file needs, with the page's text as alt text. */
export function createImportedPageSlide(
  page: BuiltPage,
  target: ExportTarget,
): Pick<ExportedScreen, 'altText' | 'pdfPage' | 'pageImage'> {
  const altText = page.lines.join('\n') || undefined
  if (target === 'pdf') return { altText, pdfPage: page }
  const { width, height } = page.picture
  return { altText, pageImage: { src: formatPictureUrl(page.picture), width, height } }
}
