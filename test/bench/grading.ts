import { readFileSync } from 'node:fs'
import { strToU8, zipSync } from 'fflate'
import { type AssignmentItem, listAssignmentItems } from '../../src/assignments/items.ts'
import { createModelHandIn } from '../../src/assignments/modelAnswers.ts'
import { RandomStream } from '../../src/engine/kernel/random.ts'
import type { ProblemAnswer, TaskAnswer } from '../../src/engine/lecture/handIn.ts'
import type { LectureDocument } from '../../src/engine/lecture/lecture.ts'
import { gradeClass, loadAssignmentFromText } from '../../src/library/gradeClass.ts'
import { loadStopScenario } from '../../src/library/loadLecture.ts'
import { mapRecordValues, sumOfField } from '../../src/protocols/collections.ts'
import { cpu_ns, type NoteFigure } from './measure.ts'

const TOPICS = ['chord', 'quorums', 'mesos', 'mapreduce']
const WRONG_SHARE = 0.3
const ENDLESS_LOOP_SHARE = 0.02

/** Gives each student their own source code, and some students other choices, values, steps or an endless loop. */
function varyAnswer({ kind, keyStep }: AssignmentItem, model: unknown, student: string, random: RandomStream): unknown {
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random.float() * items.length)]
  const isWrong = random.float() < WRONG_SHARE
  if (kind === 'question') return isWrong ? pick(keyStep.choices ?? [])?.text : model
  if (kind === 'problem') {
    const { seed, entries } = model as ProblemAnswer
    return { seed, entries: entries.map((entry) => (isWrong ? pick([entry, '1', '2', '']) : entry)) }
  }
  const { moves = [], settings, functions = {}, at } = model as TaskAnswer
  const delay = Math.floor(random.float() * (isWrong ? 20 : 2))
  const loop = random.float() < ENDLESS_LOOP_SHARE ? '() => { for (;;); }' : undefined
  const otherSettings = keyStep.task?.settings?.map(({ name, values }) => [name, pick(values)])
  return {
    at,
    moves: moves.map((move) => ({ ...move, at_step: (move.at_step ?? 0) + delay })),
    settings: isWrong && otherSettings ? Object.fromEntries(otherSettings) : settings,
    functions: mapRecordValues(functions, (source) => `// ${student}\n${loop ?? source}`),
  }
}

async function createClassZip(assignment: LectureDocument, size: number): Promise<Uint8Array> {
  const random = new RandomStream(size, 'workload')
  const items = listAssignmentItems(assignment)
  const files: Record<string, Uint8Array> = {}
  for (let i = 0; i < size; i++) {
    const student = `s${size}-${i}`
    const model = await createModelHandIn(assignment, student, { loadScenario: loadStopScenario })
    const answers = items.map((item) => [item.id, varyAnswer(item, model.answers[item.id], student, random)])
    files[`${student}/hand-in.json`] = strToU8(JSON.stringify({ ...model, answers: Object.fromEntries(answers) }))
  }
  return zipSync(files)
}

/** Targets: 300 hand-ins within 30 s, and 3,000 hand-ins in about ten times as long. */
export async function benchmarkGrading(note: NoteFigure): Promise<void> {
  console.log('\nGrade a zip file of varied hand-ins for each built-in assignment')
  for (const topic of TOPICS) {
    const file = new URL(`../../public/lectures/assignment-${topic}.json`, import.meta.url)
    const assignment = await loadAssignmentFromText(readFileSync(file, 'utf8'))
    for (const size of [300, 3000]) {
      const content = await createClassZip(assignment, size)
      const start_ns = cpu_ns()
      const { students } = await gradeClass(assignment, [{ name: 'class.zip', content }])
      const time_s = (cpu_ns() - start_ns) / 1e9
      if (students.length !== size) throw new Error(`Only ${students.length} of ${size} hand-ins were graded`)
      const meanPercent = (100 * sumOfField(students, 'score')) / sumOfField(students, 'max')
      const row = [topic.padEnd(10), `${size} hand-ins`.padStart(14), `${time_s.toFixed(1)} s`.padStart(8)]
      note({ part: 'grade', topic, size, time_s }, `${row.join('  ')}  mean score ${meanPercent.toFixed(0)}%`)
    }
  }
}
