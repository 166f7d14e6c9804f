import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strToU8, zipSync } from 'fflate'
import type { PracticeProblem } from '../problem.ts'
import { formatFigureSvg } from './figureSvg.ts'
import { formatXmlDocument, formatXmlElement, formatXmlTextElement, wrapInXmlElement } from './markup.ts'
import { formatFigureImageHtml } from './problemHtml.ts'
import { formatQtiItem } from './qtiItem.ts'
import { formatProblemExportTitle, formatProblemSource, type ProblemVariants } from './variants.ts'

/**
 * The date of every file in the zip. Zip files store local time, so a fixed date without a time zone gives the same
 * bytes everywhere.
 */
const FILE_DATE = '2000-01-01T12:00:00'

/** In a question, the URL of a file of the package starts with this placeholder. */
export const QTI_FILE_BASE = '%24IMS-CC-FILEBASE%24'

/** Creates a QTI 1.2 zip with one quiz. The quiz gives each student one random variant of each problem type. */
export function createQtiPackage(groups: readonly ProblemVariants[]): Uint8Array<ArrayBuffer> {
  const title = formatProblemExportTitle(groups.map(({ type }) => type))
  const images: Record<string, Uint8Array> = {}
  const sections = groups.map(({ type, problems }) => {
    const items = problems.map((problem) =>
      formatQtiItem(problem, `${type.title}, ${formatProblemSource(problem)}`, addQtiProblemFigure(problem, images)),
    )
    return formatRandomSection(formatProblemExportTitle([type]), items)
  })
  return zipQtiQuiz(title, sections, groups.length, images)
}

/**
 * Adds a problem's figure to `images`, and returns its HTML. Pictures become course files, which students may be able to
 * browse. So the package has no picture of a solution, and a file name does not reveal the seed.
 */
export function addQtiProblemFigure(problem: PracticeProblem, images: Record<string, Uint8Array>): string {
  const figure = problem.draw()
  const svg = formatFigureSvg(figure)
  const path = `images/${hashQtiContent(svg)}.svg`
  images[path] = strToU8(svg)
  return formatFigureImageHtml(figure, `${QTI_FILE_BASE}/${path}`)
}

/** Packs one quiz. Each of its `sections` is an item or a group of items, and `images` has the files by their paths. */
export function zipQtiQuiz(
  title: string,
  sections: readonly string[],
  points: number,
  images: Readonly<Record<string, Uint8Array>>,
): Uint8Array<ArrayBuffer> {
  // A platform can overwrite a quiz that has the same identifier, so the identifier depends on the content.
  const id = `clusterscope_${hashQtiContent(sections.join(''))}`
  const files = {
    'imsmanifest.xml': formatManifest(id, Object.keys(images)),
    [`${id}/${id}.xml`]: formatAssessment(id, title, sections),
    [`${id}/assessment_meta.xml`]: formatQuizSettings(id, title, points),
  }
  const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)])
  return zipSync({ ...Object.fromEntries(entries), ...images }, { mtime: FILE_DATE })
}

export const hashQtiContent = (content: string | Uint8Array): string =>
  bytesToHex(sha256(typeof content === 'string' ? strToU8(content) : content)).slice(0, 16)

function formatRandomSection(title: string, items: readonly string[]): string {
  const selection = wrapInXmlElement(
    'selection',
    formatXmlTextElement('selection_number', 1),
    wrapInXmlElement('selection_extension', formatXmlTextElement('points_per_item', 1)),
  )
  const ident = `clusterscope_group_${hashQtiContent(items.join(''))}`
  return formatXmlElement('section', { ident, title }, wrapInXmlElement('selection_ordering', selection), ...items)
}

function formatAssessment(ident: string, title: string, sections: readonly string[]): string {
  const root = formatXmlElement('section', { ident: 'root_section' }, ...sections)
  const xmlns = 'http://www.imsglobal.org/xsd/ims_qtiasiv1p2'
  return formatXmlDocument(
    formatXmlElement('questestinterop', { xmlns }, formatXmlElement('assessment', { ident, title }, root)),
  )
}

function formatQuizSettings(identifier: string, title: string, points: number): string {
  const settings = {
    title,
    quiz_type: 'assignment',
    points_possible: points,
    scoring_policy: 'keep_highest',
    allowed_attempts: 1,
    shuffle_answers: 'false',
    show_correct_answers: 'true',
    available: 'false',
  }
  const elements = Object.entries(settings).map(([name, value]) => formatXmlTextElement(name, value))
  const xmlns = 'http://canvas.instructure.com/xsd/cccv1p0'
  return formatXmlDocument(formatXmlElement('quiz', { identifier, xmlns }, ...elements))
}

function formatManifest(id: string, imagePaths: readonly string[]): string {
  const formatFileResource = (identifier: string, type: string, href: string) =>
    formatXmlElement('resource', { identifier, type, href }, formatXmlElement('file', { href }))
  const settingsId = `${id}_settings`
  const resources = [
    formatXmlElement(
      'resource',
      { identifier: id, type: 'imsqti_xmlv1p2' },
      formatXmlElement('file', { href: `${id}/${id}.xml` }),
      formatXmlElement('dependency', { identifierref: settingsId }),
    ),
    formatFileResource(
      settingsId,
      'associatedcontent/imscc_xmlv1p1/learning-application-resource',
      `${id}/assessment_meta.xml`,
    ),
    ...imagePaths.map((path, index) => formatFileResource(`${id}_image_${index}`, 'webcontent', path)),
  ]
  return formatXmlDocument(
    formatXmlElement(
      'manifest',
      { identifier: `${id}_manifest`, xmlns: 'http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1' },
      wrapInXmlElement(
        'metadata',
        formatXmlTextElement('schema', 'IMS Content'),
        formatXmlTextElement('schemaversion', '1.1.3'),
      ),
      formatXmlElement('organizations', {}),
      wrapInXmlElement('resources', ...resources),
    ),
  )
}
