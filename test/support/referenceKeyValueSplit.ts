import type { KeyValueLineFormat } from '../../src/protocols/mapreduce/hadoop/keyValueLines.ts'

/** Divides a line by the rule of TextOutputReader in Hadoop Streaming, independently of the job runner's code. */
export function splitKeyValueLine(line: string, { separator, keyFields }: KeyValueLineFormat): [string, string] {
  const fields = line.split(separator)
  return [fields.slice(0, keyFields).join(separator), fields.slice(keyFields).join(separator)]
}
