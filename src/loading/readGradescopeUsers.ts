import * as v from 'valibot'
import { decodeText } from './decodeText.ts'

const optionalText = v.nullish(v.pipe(v.union([v.string(), v.number()]), v.transform(String)))

/** `id` is Gradescope's own number, and `sid` is the student ID from the course's roster. */
const userSchema = v.object({ name: optionalText, email: optionalText, id: optionalText, sid: optionalText })

const metadataSchema = v.pipe(v.string(), v.parseJson(), v.object({ users: v.pipe(v.array(userSchema), v.nonEmpty()) }))

export type GradescopeUser = v.InferOutput<typeof userSchema>

/** Returns the submitters in Gradescope's `submission_metadata.json`, or undefined if the file names none. */
export function readGradescopeUsers(content: Uint8Array | string): GradescopeUser[] | undefined {
  const { success, output } = v.safeParse(metadataSchema, decodeText(content))
  return success ? output.users : undefined
}
