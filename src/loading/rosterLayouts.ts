/** The meaning of the columns of a class list. Each number is the index of a column. */
export interface RosterLayout {
  readonly platform: 'Moodle' | 'Canvas'
  /** Moodle's participant number, or Canvas's user ID. */
  readonly platformId: number
  readonly names: readonly number[]
  /** The columns that are meant for a student's ID. */
  readonly ids: readonly number[]
  /** The columns that may hold what students type as their ID, such as an email address. */
  readonly aliases: readonly number[]
  readonly status?: number
  /** Moodle's column “Grade can be changed”. */
  readonly isChangeable?: number | undefined
  /** Canvas's columns “SIS User ID”, “SIS Login ID” and “Section”, which the file with the marks repeats. */
  readonly copied: readonly (number | undefined)[]
  readonly grades: readonly number[]
  /** Moodle repeats the maximum in every row. */
  readonly max?: number
}

const findColumns = (header: readonly string[], pattern: RegExp): number[] =>
  header.flatMap((title, i) => (pattern.test(title) ? i : []))

/** Canvas writes an assignment's number after its title. The columns with totals have no number. */
export const CANVAS_ASSIGNMENT_NUMBER = / \(\d+\)$/

function findCanvasLayout(header: readonly string[]): RosterLayout | undefined {
  const names = findColumns(header, /^(?:student|lastname|firstname)$/i)
  const [platformId] = findColumns(header, /^id$/i)
  const [section] = findColumns(header, /^section$/i)
  if (names.length === 0 || platformId === undefined || section === undefined) return undefined
  const userIds = findColumns(header, /^sis[ _]user[ _]id$/i)
  const loginIds = findColumns(header, /^sis[ _]login[ _]id$/i)
  const ids = [...userIds, ...loginIds]
  const aliases = findColumns(header, /^integration[ _]id$/i)
  const described = [...names, platformId, section, ...ids, ...aliases, ...findColumns(header, /^root[ _]account$/i)]
  const grades = [...header.keys()].filter((i) => header[i] !== '' && !described.includes(i))
  return { platform: 'Canvas', platformId, names, ids, aliases, grades, copied: [userIds[0], loginIds[0], section] }
}

/**
 * Moodle translates its headers, but in every language “Last modified (grade)” should repeat the header “Grade”.
 * Where a header is not known, Moodle's fixed order of the columns identifies it.
 */
function findMoodleLayout(header: readonly string[]): RosterLayout | undefined {
  const titles = header.map((title) => title.normalize('NFKC').toLowerCase())
  const inParentheses = new Set(titles.map((title) => /\(([^()]+)\)$/.exec(title)?.[1]))
  const grade = titles.findIndex((title) => inParentheses.has(title))
  if (grade < 0) return undefined
  const [platformId = titles.findIndex(Boolean)] = findColumns(titles, /^(?:identifier|id)$/)
  const [max = grade + 1] = findColumns(titles, /^(?:maximum grade|bestwertung)$/)
  const [isChangeable] = findColumns(titles, /^(?:grade can be changed|bewertung kann geändert werden)$/)
  const [knownName] = findColumns(titles, /^(?:full name|vollständiger name)$/)
  const ids = findColumns(titles, /^(?:id number|id-nummer|matrikelnummer|numéro d.identification|número de id)$/)
  const emails = findColumns(titles, /mail/)
  const ifUnknown = (i: number) =>
    i < 0 || [platformId, knownName, grade, ...ids, ...emails].includes(i) ? undefined : i
  const [status = ifUnknown(grade - 1)] = findColumns(titles, /^(?:status|statut|estado|stato)$/)
  // With anonymous marking, the status follows the identifier, and there is no name.
  const name = knownName ?? (status === platformId + 1 ? undefined : ifUnknown(platformId + 1))
  const known = [platformId, name, grade, max, status, ...ids]
  // A site can add its own identity fields, which Moodle puts between the name and the status.
  const aliases = [...titles.keys()].filter(
    (i) => !known.includes(i) && ((i > (name ?? platformId) && i < (status ?? grade)) || emails.includes(i)),
  )
  return {
    platform: 'Moodle',
    platformId,
    names: name === undefined ? [] : [name],
    ids,
    aliases,
    grades: [grade],
    max,
    isChangeable,
    copied: [],
    ...(status !== undefined && { status }),
  }
}

/** Returns undefined unless the row is the header of Moodle's grading worksheet or of Canvas's gradebook export. */
export const findRosterLayout = (header: readonly string[]): RosterLayout | undefined =>
  findCanvasLayout(header) ?? findMoodleLayout(header)
