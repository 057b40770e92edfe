# The grading of a class as a Kubernetes Indexed Job. The claim faultline-class must allow
# ReadWriteMany, and hold the class's folder.
# When the Job is complete, run this on the same volume with the same image:
#
#   faultline class .
apiVersion: batch/v1
kind: Job
metadata:
  name: faultline-grade
spec:
  completionMode: Indexed
  completions: 8 # the same number as in --shard below
  parallelism: 8
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000}
      containers:
        - name: shard
          image: registry.example.org/faultline:term-1 # built from a clone, so keep it from students
          workingDir: /class
          command: [sh, -c]
          args:
            # For a sweep, put the command of sweep.sbatch here, with auto/8 and $JOB_COMPLETION_INDEX.
            - exec faultline class . --shard auto/8
          resources:
            requests: {cpu: "2", memory: 4Gi}
            limits: {cpu: "2", memory: 4Gi}
          volumeMounts:
            - {name: class, mountPath: /class}
      volumes:
        - name: class
          persistentVolumeClaim: {claimName: faultline-class}
