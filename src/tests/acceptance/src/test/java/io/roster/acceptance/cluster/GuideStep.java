package io.roster.acceptance.cluster;

/**
 * Every block of commands that the cluster tests take from the manual. They are listed
 * here so that {@link GuideStepTests} can look them up without a cluster.
 */
enum GuideStep {

	INSTALL("kubernetes.md", "Install", "helm install"),

	DEFINE_UP("kubernetes.md", "Define `k` and `up`", "up()"),

	READ_OPERATOR_KEY("kubernetes.md", "Credentials", "{.data.operator}"),

	CREATE_SECRETS("kubernetes.md", "`helm template` and Argo CD", "create secret"),

	APPLY_TEMPLATE("kubernetes.md", "`helm template` and Argo CD", "helm template"),

	MAKE_SECRETS_MUTABLE("kubernetes.md", "If you have already applied generated Secrets", "immutable"),

	UNINSTALL("kubernetes.md", "Uninstall", "helm uninstall"),

	DELETE_ALL_DATA("kubernetes.md", "Uninstall", "k delete pvc"),

	UPGRADE_IMAGES("kubernetes-upgrade.md", "Upgrade and roll back", "up "),

	ROLL_BACK("kubernetes-upgrade.md", "Upgrade and roll back", "helm rollback"),

	RESTART_OLD_MEMBERS("kubernetes-upgrade.md", "The upgrade hangs", "k delete pod"),

	SCALE_TO_FIVE("kubernetes-upgrade.md", "Scale", "zookeeper.members=5"),

	ADD_OBSERVERS("kubernetes-upgrade.md", "Observers", "zookeeper.observers=2"),

	DEFINE_STORE_AND_RESTART("kubernetes-upgrade.md", "Replace keys and passwords", "restart()"),

	ADD_API_KEY("kubernetes-upgrade.md", "Replace an API key", "openssl"),

	REMOVE_OLD_API_KEY("kubernetes-upgrade.md", "Replace an API key", "additional-hash: null"),

	REPLACE_ROSTER_PASSWORD("kubernetes-upgrade.md", "Replace Roster's ZooKeeper password", "$new"),

	ADD_CLIENT_PASSWORD("kubernetes-upgrade.md", "Replace the applications' ZooKeeper password", "old="),

	SWITCH_CLIENT_PASSWORD("kubernetes-upgrade.md", "Replace the applications' ZooKeeper password",
			"client-password: $new"),

	REMOVE_OLD_CLIENT_PASSWORD("kubernetes-upgrade.md", "Replace the applications' ZooKeeper password", "null"),

	TURN_ON_LOGIN("kubernetes-upgrade.md", "Turn on the members' login", "=offered"),

	REPLACE_MEMBER("kubernetes-volumes.md", "Replace a member", "k delete pvc"),

	CHANGE_VOLUMES("kubernetes-volumes.md", "Change the volumes", "--cascade=orphan"),

	EXPAND_VOLUMES("kubernetes-volumes.md", "Change the volumes", "k patch pvc"),

	RENEW_CERTIFICATES("kubernetes-tls.md", "Renew the certificates", "prepare"),

	BACK_UP("backup.md", "Back up", "roster backup -"),

	SCHEDULE_BACKUPS("backup.md", "Schedule backups on Kubernetes", "backup.schedule"),

	LIST_BACKUPS("backup.md", "Get a scheduled backup", "create job"),

	DOWNLOAD_BACKUP("backup.md", "Get a scheduled backup", "cat FILE"),

	RESTORE("backup.md", "Restore", "--yes"),

	RECREATE_ENSEMBLE("recover.md", "On Kubernetes", "k delete pvc"),

	RESTORE_AFTER_LOSS("recover.md", "On Kubernetes", "roster restore"),

	START_LOCK_SERVICE("recover.md", "On Kubernetes", "--replicas=2"),

	REBUILD_SECRETS("recover.md", "In a new cluster or namespace", "roster-secrets.yaml"),

	REBUILD_CERTIFICATES("recover.md", "In a new cluster or namespace", "delete secret"),

	REBUILD_RELEASE("recover.md", "In a new cluster or namespace", "helm install"),

	REBUILD_DATA("recover.md", "In a new cluster or namespace", "roster restore"),

	REBUILD_LOCK_SERVICE("recover.md", "In a new cluster or namespace", "helm upgrade"),

	DEFINE_ROSTER("daily-work.md", "On Kubernetes", "roster()"),

	LIST_LOCKS("daily-work.md", "Remove a lock whose holder hangs", "roster locks"),

	REVOKE_LEASE("daily-work.md", "Remove a lock whose holder hangs", "--force");

	private final String page;

	private final String heading;

	private final String words;

	GuideStep(String page, String heading, String words) {
		this.page = page;
		this.heading = heading;
		this.words = words;
	}

	String commands() {
		return PageCommands.read(this.page).block(this.heading, this.words);
	}

}
