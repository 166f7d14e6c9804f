/** Version 1.0 stored no students' copy, but only the URL path that was opened last. Returns the key of that path. */
export const formatKeyOfCopyPath = (assignmentId: string): string => `assignmentPath.${assignmentId}`
