"""Runs the Spark lab's programs in real PySpark, and writes the results to recorded.json.

The programs are the Python blocks of lessons.md (the lessons) and of programs.md (special cases). pyspark.test.ts
compares the lab with recorded.json, so the tests do not need PySpark. After you change a program or its input, install
Java 17 and micromamba (or conda), and run these commands:

    micromamba create -p ../pyspark-env -c conda-forge pyspark=4.1.2
    ../pyspark-env/bin/python test/pyspark/record.py
    npx biome format --write test/pyspark
"""

import contextlib
import hashlib
import json
import os
import re
import sys
import tempfile
import uuid
from pathlib import Path

from pyspark import RDD, SparkConf, SparkContext

FOLDER = Path(__file__).resolve().parent
ROOT = FOLDER.parents[1]
ACTIONS = ['collect', 'count', 'reduce', 'take']


def start_spark():
    os.environ.update(SPARK_LOCAL_IP='127.0.0.1', PYSPARK_PYTHON=sys.executable)
    settings = {
        'spark.ui.enabled': 'false',
        'spark.ui.showConsoleProgress': 'false',
        'spark.driver.host': '127.0.0.1',
        'spark.driver.bindAddress': '127.0.0.1',
    }
    sc = SparkContext('local[2]', 'clusterscope', conf=SparkConf().setAll(settings.items()))
    sc.setLogLevel('ERROR')
    return sc


class ActionLog:
    """Records the value of each action, and the stages and tasks that ran for it."""

    def __init__(self, sc):
        self.sc = sc
        self.actions = []
        self.is_in_action = False

    def wrap(self, action):
        def logged(*arguments):
            # PySpark's count() calls collect(), which must not appear as a second action.
            if self.is_in_action:
                return action(*arguments)
            group = str(uuid.uuid4())
            self.sc.setJobGroup(group, 'one action')
            self.is_in_action = True
            value = action(*arguments)
            self.is_in_action = False
            self.actions.append({'value': value, **self.count_work(group)})
            return value

        return logged

    def count_work(self, group):
        # Spark updates the status tracker asynchronously.
        self.sc._jsc.sc().listenerBus().waitUntilEmpty()
        tracker = self.sc.statusTracker()
        ids = {stage for job in tracker.getJobIdsForGroup(group) for stage in tracker.getJobInfo(job).stageIds}
        tasks = [tracker.getStageInfo(stage).numCompletedTasks for stage in ids]
        # A job also lists its skipped stages. They have no completed task.
        return {'stages': sum(count > 0 for count in tasks), 'tasks': sum(tasks)}

    def run(self, source, **names):
        self.actions = []
        exec(source, {'sc': self.sc, **names})
        return self.actions


class ScalaRdd:
    """Calls Spark's Scala implementation through JavaPairRDD, which only forwards each call."""

    def __init__(self, java_rdd, log):
        self.java_rdd = java_rdd
        self.log = log

    def __getattr__(self, name):
        method = getattr(self.java_rdd, name)
        if name in ACTIONS:
            return self.log.wrap(method)
        unwrap = lambda argument: argument.java_rdd if isinstance(argument, ScalaRdd) else argument
        return lambda *arguments: ScalaRdd(method(*map(unwrap, arguments)), self.log)


def code_block(markdown, fence):
    found = re.search(rf'^```{re.escape(fence)}\n(.*?)^```$', markdown, re.M | re.S)
    return found and found[1]


def fingerprint(*texts):
    """Lets the test notice that a program or its input has changed since the recording."""
    return hashlib.sha256('\n'.join(text.strip() for text in texts).encode()).hexdigest()[:16]


def record_lessons(log):
    page = (FOLDER / 'lessons.md').read_text()
    for path in sorted((ROOT / 'public/scenarios').glob('spark-*.json')):
        config = json.loads(path.read_text())['config']
        files = config['input']['files']
        python = code_block(page, f'python title="{path.stem}.py"')
        for file in files:
            Path(file['name']).write_text(file['text'])
        sources = fingerprint(config['program'], python, *(file['text'] for file in files))
        yield path.stem, {'fingerprint': sources, 'actions': log.run(python)}


def record_special_cases(log):
    jvm = log.sc._jvm

    def scala_pairs(pairs, partitions):
        return ScalaRdd(log.sc._jsc.parallelizePairs([jvm.scala.Tuple2(*pair) for pair in pairs], partitions), log)

    for section in (FOLDER / 'programs.md').read_text().split('\n## ')[1:]:
        program, python, scala = (code_block(section, fence) for fence in ['js', 'python', 'python scala-api'])
        entry = {'fingerprint': fingerprint(program, python, scala or ''), 'actions': log.run(python)}
        if scala:
            entry['scala'] = log.run(scala, scala_pairs=scala_pairs, hashed=jvm.org.apache.spark.HashPartitioner)
        yield section.partition('\n')[0], entry


# Spark reads relative paths from the folder in which it started.
with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder), start_spark() as sc:
    log = ActionLog(sc)
    for name in ACTIONS:
        setattr(RDD, name, log.wrap(getattr(RDD, name)))
    recorded = {'version': sc.version, 'lessons': dict(record_lessons(log)), 'cases': dict(record_special_cases(log))}
    (FOLDER / 'recorded.json').write_text(json.dumps(recorded, default=list) + '\n')
