import { isStorageShared } from '../../../store/drafts/isStorageShared.ts'

/** Whether a shared storage has drafts or grading results. Other visitors need not load the code that protects them. */
export function hasTeacherWorkInSharedStorage(): boolean {
  try {
    const keys = ['clusterscope.drafts', 'clusterscope.grading.assignment']
    return isStorageShared && keys.some((key) => localStorage.getItem(key) !== null)
  } catch {
    return false
  }
}
