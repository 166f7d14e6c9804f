// Reads the exports of every problem type back with Chromium's parsers. The rules come from Moodle's importer
// (question/format/xml/format.php, question/type/multianswer/questiontype.php) and from text2qti's packages.
import { expect, test } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { formatMoodleXml } from '../../src/problems/export/moodleXml.ts'
import { createQtiPackage } from '../../src/problems/export/qtiPackage.ts'
import { QUIZ_FORMATS } from '../../src/problems/export/quizFormats.ts'
import { generateProblemVariants } from '../../src/problems/export/variants.ts'
import { PROBLEM_TYPES } from '../../src/problems/problemTypes.ts'
import { MADE_UP_TYPES } from '../support/madeUpProblems.ts'
import { descendantsNamed, elementAt, elementsAt, parseDocuments, parseHtml, parseXml } from './support/parseXml.ts'

const COUNT = 4
const TYPES = [...PROBLEM_TYPES, ...MADE_UP_TYPES]
const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'

const formatWorksheetHtml = (groups) => QUIZ_FORMATS.html.write(groups) as string
const generate = (types) => generateProblemVariants({ types, count: COUNT, firstSeed: 70_001 })
const solutionOf = (problem) => problem.draw(problem.parts.map(({ expected }) => expected))

/** The right value as a student types it. */
function typed({ input, expected }, separator = ', ') {
  if (!Array.isArray(expected)) return String(expected)
  return (input.kind === 'set' ? expected.toSorted((a, b) => a - b) : expected).join(separator) || 'none'
}

function expectPicture(svg, figure) {
  expect([svg.name, svg.namespace]).toEqual(['svg', SVG_NAMESPACE])
  expect(elementAt(svg, 'title').text).toBe(figure.description)
  // The title and the background come before the shapes.
  expect(svg.children).toHaveLength(figure.shapes.length + 2)
  const texts = figure.shapes.filter(({ kind }) => kind === 'text')
  expect(elementsAt(svg, 'text').map(({ text }) => text)).toEqual(texts.map(({ text }) => text))
  expect(JSON.stringify(svg.children.map(({ attributes }) => attributes))).not.toMatch(/NaN|undefined/)
}

function expectTaskWithoutSolution({ text }, problem) {
  for (const line of problem.prompt.split('\n')) expect(text).toContain(line)
  for (const { explanation } of problem.parts) expect(text).not.toContain(explanation)
}

function expectSolution({ text }, problem) {
  for (const part of problem.parts) {
    expect(text).toContain(`${part.label.replace(/[^?]$/, '$&:')} ${typed(part)}`)
    expect(text).toContain(part.explanation)
  }
}

/** Splits cloze gaps as Moodle does: `~`, `#` and `}` end an answer, unless they follow a backslash or an ampersand. */
function readGaps(html: string) {
  return [...html.matchAll(/\{(\d*):([A-Z]+):(.+?)(?<![\\&])\}/gs)].map(([, points, kind, answers]) => ({
    points,
    kind,
    answers: answers.split(/(?<![\\&])~/).map((answer) => ({
      isRight: answer.startsWith('='),
      text: answer
        .replace(/^=|(?<![\\&])#.*/g, '')
        .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(Number(code))),
    })),
  }))
}

function expectedGap(part) {
  const { input, expected } = part
  if (input.kind === 'choice') {
    const answers = input.options.map((text) => ({ text, isRight: text === expected }))
    return { points: '1', kind: 'MULTICHOICE', answers }
  }
  const inBrackets = ([open, close]) => [', ', ','].map((separator) => open + typed(part, separator) + close)
  const spellings = new Set([
    ...[', ', ',', ' ', ' → ', '→', ' -> ', '->'].map((separator) => typed(part, separator)),
    ...(expected.length > 0 ? ['[]', '()', '{}', '<>', '⟨⟩'].map((pair) => pair.split('')).flatMap(inBrackets) : []),
  ])
  const answers = [...spellings].map((text) => ({ text, isRight: true }))
  return { points: '1', kind: input.kind === 'number' ? 'NUMERICAL' : 'SHORTANSWER', answers }
}

/** The line that a student types after reading a QTI item's list of parts, in which a choice can have letters. */
function typeShortAnswer(problem, listItems, hasSpaces: boolean) {
  const values = problem.parts.map((part, index) => {
    const letter = 'ABCDEFGH'
      .split('')
      .find((candidate) =>
        [';', ')'].some((end) => listItems[index].text.includes(`${candidate} = ${part.expected}${end}`)),
      )
    return (part.input.kind === 'choice' && letter) || typed(part, hasSpaces ? ', ' : ',')
  })
  const separator = problem.parts.some(({ expected }) => Array.isArray(expected)) ? ';' : ','
  return values.join(hasSpaces ? `${separator} ` : separator)
}

const readZip = (bytes) =>
  Object.fromEntries(Object.entries(unzipSync(bytes)).map(([path, content]) => [path, strFromU8(content)]))
const assessmentPathIn = (files) => Object.keys(files).find((path) => /^(\w+)\/\1\.xml$/.test(path))

for (const type of TYPES) {
  test(`${type.id}: Moodle XML has a cloze question with the right answers for each variant`, async ({ page }) => {
    const groups = await generate([type])
    const xml = formatMoodleXml(groups)
    expect(xml.split('\n')[0]).toBe('<?xml version="1.0" encoding="UTF-8"?>')
    const quiz = await parseXml(page, xml)
    expect(quiz.name).toBe('quiz')
    const [category, ...questions] = elementsAt(quiz, 'question')
    expect(category.attributes.type).toBe('category')
    const path = elementAt(category, 'category/text').text.split(/(?<!\/)\/(?!\/)/)
    expect(path.map((name) => name.replaceAll('//', '/'))).toEqual(['$course$', 'Clusterscope', type.topic, type.title])
    expect(new Set(questions.map((question) => elementAt(question, 'name/text').text)).size).toBe(COUNT)

    for (const [index, problem] of groups[0].problems.entries()) {
      const question = questions[index]
      expect(question.attributes.type).toBe('cloze')
      expect(elementAt(question, 'defaultgrade').text).toBe(String(problem.parts.length))
      expect(readGaps(elementAt(question, 'questiontext/text').text)).toEqual(problem.parts.map(expectedGap))
      for (const [name, figure, expectText] of [
        ['questiontext', problem.draw(), expectTaskWithoutSolution],
        ['generalfeedback', solutionOf(problem), expectSolution],
      ] as const) {
        const field = elementAt(question, name)
        expect(field.attributes.format).toBe('html')
        const html = await parseHtml(page, elementAt(field, 'text').text)
        expectText(html, problem)
        const file = elementAt(field, 'file')
        expect(file.attributes).toMatchObject({ path: '/', encoding: 'base64' })
        expect(descendantsNamed(html, 'img').map(({ attributes }) => attributes)).toMatchObject([
          { src: `@@PLUGINFILE@@/${file.attributes.name}`, alt: figure.description },
        ])
        expectPicture(await parseXml(page, Buffer.from(file.text, 'base64').toString('utf8')), figure)
      }
    }
  })

  test(`${type.id}: each QTI item gives the full score for the right answer`, async ({ page }) => {
    const groups = await generate([type])
    const files = readZip(createQtiPackage(groups))
    const items = descendantsNamed(await parseXml(page, files[assessmentPathIn(files)]), 'item')
    expect(items).toHaveLength(COUNT)

    for (const [index, problem] of groups[0].problems.entries()) {
      const item = items[index]
      const html = await parseHtml(page, elementAt(item, 'presentation/material/mattext').text)
      expectTaskWithoutSolution(html, problem)
      const [base, ...path] = descendantsNamed(html, 'img')[0].attributes.src.split('/')
      expect(base).toBe('%24IMS-CC-FILEBASE%24')
      expectPicture(await parseXml(page, files[path.join('/')]), problem.draw())

      const feedback = elementAt(item, 'itemfeedback')
      expect(elementAt(item, 'resprocessing/respcondition/displayfeedback').attributes.linkrefid).toBe(
        feedback.attributes.ident,
      )
      expectSolution(await parseHtml(page, elementAt(feedback, 'flow_mat/material/mattext').text), problem)

      const score = elementAt(item, 'resprocessing/outcomes/decvar').attributes
      expect(score).toMatchObject({ varname: 'SCORE', minvalue: '0', maxvalue: '100' })
      const setScore = elementAt(item, 'resprocessing/respcondition/setvar')
      expect(setScore).toMatchObject({ text: '100', attributes: { varname: 'SCORE', action: 'Set' } })
      const condition = elementsAt(item, 'resprocessing/respcondition').find(({ children }) =>
        children.includes(setScore),
      )
      const tests = descendantsNamed(condition, 'varequal')
      const response = elementAt(item, 'presentation').children[1]
      expect(new Set(tests.map(({ attributes }) => attributes.respident))).toEqual(new Set([response.attributes.ident]))

      const accepted = tests.map(({ text }) => text)
      const fields = elementsAt(item, 'itemmetadata/qtimetadata/qtimetadatafield')
      const metadata = Object.fromEntries(fields.map(({ children }) => children.map(({ text }) => text)))
      const { input, expected } = problem.parts[0]
      if (problem.parts.length === 1 && input.kind === 'number') {
        expect([metadata.question_type, accepted]).toEqual(['numerical_question', [String(expected)]])
      } else if (problem.parts.length === 1 && input.kind === 'choice') {
        const labels = elementsAt(response, 'render_choice/response_label')
        expect(labels.map(({ text }) => text)).toEqual(input.options)
        const rightId = labels[input.options.indexOf(expected as string)].attributes.ident
        expect([metadata.question_type, accepted]).toEqual(['multiple_choice_question', [rightId]])
      } else {
        expect(metadata.question_type).toBe('short_answer_question')
        const lines = [true, false].map((hasSpaces) =>
          typeShortAnswer(problem, descendantsNamed(html, 'li'), hasSpaces),
        )
        expect(accepted).toEqual(expect.arrayContaining(lines))
        // The accepted lines differ only in their separators and brackets, so no other values get the score.
        const valuesOf = (line) => line.split(/->|[,; →[\](){}<>⟨⟩]/).filter(Boolean)
        expect(new Set(accepted.map((line) => valuesOf(line).join(' ')))).toEqual(
          new Set([valuesOf(lines[0]).join(' ')]),
        )
      }
    }
  })

  test(`${type.id}: the worksheet shows answers and seeds only in the answer key`, async ({ page }) => {
    const groups = await generate([type])
    const html = formatWorksheetHtml(groups)
    expect(html).not.toMatch(/<script|\s(src|href)=|url\(|@import/)
    const [sheet, key] = descendantsNamed(await parseHtml(page, html), 'section')
    for (const [index, problem] of groups[0].problems.entries()) {
      const [task, solution] = [sheet, key].map((section) => elementsAt(section, 'article')[index])
      expectTaskWithoutSolution(task, problem)
      expect(descendantsNamed(task, 'tr')).toHaveLength(problem.parts.length)
      expectPicture(descendantsNamed(task, 'svg')[0], problem.draw())
      expect(task.text).not.toContain(String(problem.seed))
      expectSolution(solution, problem)
      expectPicture(descendantsNamed(solution, 'svg')[0], solutionOf(problem))
      expect(solution.text).toContain(String(problem.seed))
    }
  })
}

test('a QTI package lists all its files, and its quiz draws one variant of each type', async ({ page }) => {
  const files = readZip(createQtiPackage(await generate(TYPES)))
  const roots = await parseDocuments(page, Object.values(files))
  const { 'imsmanifest.xml': manifest, ...listed } = Object.fromEntries(
    Object.keys(files).map((path, i) => [path, roots[i]]),
  )
  const resources = elementsAt(manifest, 'resources/resource')
  const typeByPath = Object.fromEntries(
    resources.map((one) => [elementAt(one, 'file').attributes.href, one.attributes.type]),
  )
  expect(Object.keys(typeByPath).sort()).toEqual(Object.keys(listed).sort())
  for (const path of Object.keys(listed).filter((name) => name.endsWith('.svg')))
    expect(typeByPath[path]).toBe('webcontent')

  const quiz = resources.find(({ attributes }) => attributes.type === 'imsqti_xmlv1p2')
  const id = quiz.attributes.identifier
  expect(elementAt(quiz, 'file').attributes.href).toBe(`${id}/${id}.xml`)
  const settings = resources.find(
    ({ attributes }) => attributes.identifier === elementAt(quiz, 'dependency').attributes.identifierref,
  )
  expect(settings.attributes.href).toBe(`${id}/assessment_meta.xml`)
  expect(listed[settings.attributes.href].attributes.identifier).toBe(id)
  expect(elementAt(listed[settings.attributes.href], 'points_possible').text).toBe(String(TYPES.length))

  const root = listed[`${id}/${id}.xml`]
  expect([root.name, root.namespace]).toEqual(['questestinterop', 'http://www.imsglobal.org/xsd/ims_qtiasiv1p2'])
  expect(elementAt(root, 'assessment').attributes.ident).toBe(id)
  const sections = elementsAt(root, 'assessment/section/section')
  expect(sections.map((section) => elementAt(section, 'selection_ordering/selection/selection_number').text)).toEqual(
    TYPES.map(() => '1'),
  )
  expect(sections.map((section) => elementsAt(section, 'item').length)).toEqual(TYPES.map(() => COUNT))
  const identifiers = [...sections, ...descendantsNamed(root, 'item')].map(({ attributes }) => attributes.ident)
  expect(new Set(identifiers).size).toBe(TYPES.length * (COUNT + 1))
})

test('with several types, each sheet has one variant of every type, and the answer keys follow', async ({ page }) => {
  const groups = await generate(TYPES)
  const sections = descendantsNamed(await parseHtml(page, formatWorksheetHtml(groups)), 'section')
  expect(sections).toHaveLength(2 * COUNT)
  for (const [typeIndex, { problems }] of groups.entries()) {
    for (const [variant, problem] of problems.entries()) {
      expectTaskWithoutSolution(elementsAt(sections[variant], 'article')[typeIndex], problem)
      expectSolution(elementsAt(sections[COUNT + variant], 'article')[typeIndex], problem)
    }
  }
})
