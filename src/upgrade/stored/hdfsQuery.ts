const OLD_DEFAULTS = {
  file: '200MB',
  block: '64MB',
  replication: '3',
  racks: '3',
  datanodes: '2',
  writer: 'client',
  fileCount: '1',
  otherFiles: '',
}

const addSpaceBeforeUnit = (size: string): string => size.replace(/(?<=\d)(?=[KMGTP]?B$)/, ' ')

/** Version 1.1 had no `question`, two numbers for the racks, and three fields for the files. */
export function upgradeHdfsQuery(query: URLSearchParams): void {
  if (query.size === 0 || query.has('question')) return
  const old = { ...OLD_DEFAULTS, ...Object.fromEntries(query) }
  const first = `${old.fileCount === '1' ? '' : `${old.fileCount} × `}${addSpaceBeforeUnit(old.file)}`
  for (const name of Object.keys(OLD_DEFAULTS)) query.delete(name)
  query.set('question', 'placement')
  query.set('racks', /^\d+$/.test(old.racks) ? `${old.racks} × ${old.datanodes}` : old.racks)
  query.set('block', addSpaceBeforeUnit(old.block))
  query.set('replication', old.replication)
  query.set('file', old.otherFiles ? `${first}, ${old.otherFiles}` : first)
  query.set('writer', old.writer)
}
