/** How the labs reach a teacher's private storage. The app registers it, because the labs cannot import the app. */
export interface TeacherAccess {
  /** Whether this browser has an assignment of its own. */
  hasAssignments(): boolean
  /** Asks for the password if necessary. Resolves to false if the teacher cancels. */
  unlock(): Promise<boolean>
}

let registered: TeacherAccess | undefined

export function registerTeacherAccess(access: TeacherAccess): void {
  registered = access
}

/** Returns undefined for a student, and if no other page can read the storage. */
export const findTeacherAccess = (): TeacherAccess | undefined =>
  registered?.hasAssignments() ? registered : undefined
